import { defineRole, defineSite, file, service, unit, z } from '@rolecall/roles';

const watched = defineRole({
  name: 'watched',
  params: z.object({}),
  repairsDrift: 'immediately',
  resources: () => [
    file('/etc/watched.conf', { content: 'as declared\n' }),
    unit('watched.service', { content: '[Service]\nExecStart=sleep infinity\n' }),
    service('watched', { running: true }),
  ],
});

export default defineSite({
  name: 'immediate',
  hosts: { live: {} },
  use: () => {
    watched.on(['live']);
  },
});
