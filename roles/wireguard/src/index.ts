export { wireguard } from './role.ts';
