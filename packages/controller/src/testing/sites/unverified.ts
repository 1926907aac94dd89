import { defineRole, defineSite, file, secretParam, z } from '@rolecall/roles';

const settings = z.object({ shown: z.number(), hidden: z.number() });

const db = defineRole({
  name: 'db',
  params: z.object({ settings, node: z.object({ password: secretParam() }) }),
  decide: () => ({ unverifiedSettings: ['hidden', ['node', 'password']] }),
  resources: ({ params }) => [file('/etc/db', { content: JSON.stringify(params) })],
});

/** Its role can read back only one of its settings. */
export default defineSite({
  name: 'shop',
  parameters: settings,
  hosts: { a: {} },
  use: ({ parameters, secret }) =>
    void db.on(['a'], { settings: parameters, node: { password: secret('store/password') } }),
});
