import { restund } from '@rolecall/restund';
import { defineSite } from '@rolecall/roles';

/** Two relays, so that one stays available while the other drains its calls. */
export default defineSite({
  name: 'restund-example',
  hosts: {
    'relay-1': { labels: { server: 'rack-a' } },
    'relay-2': { labels: { server: 'rack-b' } },
  },
  use: ({ secret }) => {
    restund.on(['relay-1', 'relay-2'], {
      server: 'coturn',
      image: 'docker.io/coturn/coturn:4.6.3',
      secret: secret('turn/secret', { generate: 32 }),
      realm: 'example.com',
    });
  },
});
