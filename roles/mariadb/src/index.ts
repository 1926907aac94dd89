export { mariadb } from './role.ts';
