import { defineSite } from '@rolecall/roles';
import { app } from './app.ts';

export default defineSite({
  name: 'frozen',
  hosts: { 'staging-1': {} },
  rollout: { freezes: [{ name: 'audit', from: '2020-01-01T00:00', until: '2099-01-01T00:00', timeZone: 'UTC' }] },
  use: ({ secret }) => {
    app.on(['staging-1'], { password: secret('frozen/password', { generate: 16 }), note: '' });
  },
});
