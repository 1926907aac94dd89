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
  hosts: { live: {}, busy: {}, frozen: {} },
  use: () => {
    watched.on(['live', 'busy']);
    const freezes = [{ name: 'sale', from: '2020-01-01T00:00', until: '2099-01-01T00:00', timeZone: 'UTC' }];
    watched.on(['frozen'], {}, { as: 'frozen', rollout: { freezes } });
  },
});
