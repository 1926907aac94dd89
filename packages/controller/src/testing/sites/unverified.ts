import { defineRole, defineSite, file, z } from '@rolecall/roles';

const settings = z.object({ shown: z.number(), hidden: z.number() });

const db = defineRole({
  name: 'db',
  params: z.object({ settings }),
  decide: () => ({ unverifiedSettings: ['hidden'] }),
  resources: ({ params }) => [file('/etc/db', { content: JSON.stringify(params.settings) })],
});

/** Its role can read back only one of its two settings. */
export default defineSite({
  name: 'shop',
  parameters: settings,
  hosts: { a: {} },
  use: ({ parameters }) => void db.on(['a'], { settings: parameters }),
});
