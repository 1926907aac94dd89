import { defineSite } from '@rolecall/roles';
import { app } from './app.ts';

export default defineSite({
  name: 'production',
  hosts: { 'prod-1': { labels: { 'prod-zone': 'a' } } },
  use: ({ secret }) => {
    const params = { password: secret('prod/password', { generate: 16 }), note: 'private text of production' };
    app.on(['prod-1'], params, { as: 'prod-app' });
  },
});
