import { loadBalancer } from '@rolecall/load-balancer';
import { defineRole, defineSite, file, pkg, service, z } from '@rolecall/roles';

/** A back end without `cluster` or `probe` of its own. */
const web = defineRole({
  name: 'web',
  params: z.object({ greeting: z.string() }),
  resources: ({ params }) => {
    const content = `server { listen 8080; return 200 '${params.greeting}'; }\n`;
    const site = file('/etc/nginx/conf.d/greeting.conf', { content });
    return [
      pkg('nginx-light', { start: false }),
      site,
      service('nginx', { enabled: true, running: true, restartOn: [site] }),
    ];
  },
  outputs: ({ host }) => ({ address: host.address, port: 8080 }),
});

const HOSTS = ['relay-1', 'relay-2'];

/** Two load balancers in front of two web servers, on the hosts of the restund example. */
export default defineSite({
  name: 'balancer-pair',
  hosts: { 'relay-1': {}, 'relay-2': {} },
  use: () => {
    const pages = web.on(HOSTS, { greeting: 'first' });
    loadBalancer.on(HOSTS, { frontends: { web: { port: 8000, backends: pages.outputs, check: '/' } } });
  },
});
