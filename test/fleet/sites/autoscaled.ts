import { loadBalancer } from '@rolecall/load-balancer';
import { defineRole, defineSite, enrolled, file, label, pkg, service, z } from '@rolecall/roles';

/** Responds with the name of its host. */
const web = defineRole({
  name: 'web',
  params: z.object({}),
  resources: ({ host }) => {
    const site = file('/etc/nginx/conf.d/name.conf', { content: `server { listen 8080; return 200 ${host.name}; }\n` });
    return [
      pkg('nginx-light', { start: false }),
      site,
      service('nginx', { enabled: true, running: true, restartOn: [site] }),
    ];
  },
  outputs: ({ host }) => ({ address: host.address, port: 8080 }),
});

export default defineSite({
  name: 'autoscaled',
  hosts: { 'lb-1': {}, ...enrolled('label.env = production', { automatic: true }) },
  use: () => {
    const pages = web.on(label('tier', 'web'), {});
    loadBalancer.on(['lb-1'], { frontends: { web: { port: 80, backends: pages.outputs, check: '/' } } });
  },
});
