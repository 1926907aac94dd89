export { patroni } from './patroni/role.ts';
export { postgresql } from './role.ts';
