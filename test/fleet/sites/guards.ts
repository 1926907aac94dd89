import { ask, command, defineRole, defineSite, file } from '@rolecall/roles';

const guarded = defineRole({
  name: 'guarded',
  resources: () => [
    file('/srv/checked', { content: '', validate: ['sh', '-c', 'true', 'validate', '{}'] }),
    command('create the flag', { argv: ['touch', '/srv/flag'], unless: ['sh', '-c', 'test -e /srv/flag'] }),
  ],
});

const curious = defineRole({
  name: 'curious',
  observe: { name: () => ask.command(['sh', '-c', 'hostname']) },
  decide: () => ({}),
  resources: () => [file('/srv/curious', { content: 'yes' })],
});

/** Roles whose plans run programs. Tests change those programs. */
export default defineSite({
  name: 'guards',
  hosts: { h1: {} },
  use: () => {
    guarded.on(['h1']);
    curious.on(['h1']);
  },
});
