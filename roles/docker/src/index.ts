export { docker } from './role.ts';
