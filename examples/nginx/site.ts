import { nginx } from '@rolecall/nginx';
import { defineRole, defineSite, directory, file, z } from '@rolecall/roles';

const page = defineRole({
  name: 'page',
  params: z.object({ text: z.string() }),
  resources: ({ params }) => [directory('/srv/www'), file('/srv/www/index.html', { content: params.text })],
});

/** A web server on this machine, without a controller: `sudo controller apply --local examples/nginx`. */
export default defineSite({
  name: 'web',
  hosts: { localhost: {} },
  use: () => {
    page.on(['localhost'], { text: 'Hello from Rolecall\n' });
    nginx.on(['localhost'], { sites: { www: { names: ['www.example.net'], default: true, files: '/srv/www' } } });
  },
});
