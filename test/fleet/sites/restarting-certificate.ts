import { certificate, defineRole, defineSite, service, unit, z } from '@rolecall/roles';

/** A service that reads its certificate only when it starts. */
const reader = defineRole({
  name: 'reader',
  params: z.object({}),
  resources: ({ host }) => {
    const tls = certificate('/etc/reader.crt', { keyPath: '/etc/reader.key', names: [host.name], from: 'controller' });
    const content = '[Service]\nExecStart=/bin/sleep infinity\n\n[Install]\nWantedBy=multi-user.target\n';
    return [
      tls,
      unit('reader.service', { content }),
      service('reader', { enabled: true, running: true, restartOn: [tls] }),
    ];
  },
});

export default defineSite({
  name: 'restarting-certificate',
  hosts: { 'web-1': {} },
  use: () => {
    reader.on('web-1', {});
  },
});
