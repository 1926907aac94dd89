export { define } from './ansible.ts';
