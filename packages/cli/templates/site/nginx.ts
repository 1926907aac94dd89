import { ask, defineRole, directory, file, pkg, service, z } from '@rolecall/roles';

/** An example of your own role. To use it, import it in site.ts and add `nginx.on(['db-1'], { greeting: 'hi' })`. */
export const nginx = defineRole({
  name: 'nginx',
  params: z.object({ greeting: z.string().default('hello') }),
  resources: ({ params }) => {
    const server = pkg('nginx-light', { start: false });
    const root = directory('/srv/www');
    const page = file('/srv/www/index.html', { content: `${params.greeting}\n` });
    const site = file('/etc/nginx/conf.d/greeting.conf', {
      content: 'server { listen 8080; root /srv/www; }\n',
    });
    // If nginx rejects a new configuration, the host restores the previous one.
    const nginx = service('nginx', { enabled: true, running: true, reloadOn: [site], undoFailedRestart: true });
    return [server, root, page, site, nginx];
  },
  probe: () => ask.http('http://127.0.0.1:8080/'),
  outputs: ({ host }) => ({ address: host.address, port: 8080 }),
});
