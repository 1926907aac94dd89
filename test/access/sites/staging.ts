import { defineSite } from '@rolecall/roles';
import { app } from './app.ts';

export default defineSite({
  name: 'staging',
  hosts: { 'staging-1': { labels: { 'staging-zone': 'a' } } },
  use: ({ secret }) => {
    const params = { password: secret('staging/password', { generate: 16 }), note: 'private text of staging' };
    app.on(['staging-1'], params, { as: 'staging-app' });
  },
});
