import { act, artifact, command, defineRole, defineSite, pkg, z } from '@rolecall/roles';

/** Holds its dependents back until /root/verdict exists, and fails unless that contains "pass". */
const database = defineRole({
  name: 'database',
  params: z.object({}),
  resources: () => [
    command('start', {
      argv: ['sh', '-c', 'until [ -s /root/verdict ]; do sleep 0.2; done; grep -q pass /root/verdict'],
    }),
  ],
  outputs: ({ host }) => ({ address: host.address }),
});

const client = defineRole({
  name: 'client',
  params: z.object({ name: z.string(), start: z.boolean(), database: z.string() }),
  resources: ({ params: { name, start } }) => [pkg(name, { start })],
});

const store = defineRole({
  name: 'store',
  params: z.object({ version: z.string(), sha256: z.string() }),
  cluster: { maxUnavailable: 1 },
  drain: () => [act.command(['sh', '-c', 'echo drained >>/root/events'], { name: 'drain' })],
  resources: ({ params: { version, sha256 } }) => [
    pkg('store', { version }),
    artifact('/opt/plugin', { version, sha256, url: 'http://127.0.0.1:8080/plugin', format: 'file' }),
  ],
});

const SETTINGS = {
  none: {},
  canary: { rollout: { canary: 1 } },
  freeze: {
    rollout: { freezes: [{ name: 'sale', from: '2020-01-01T00:00', until: '2099-01-01T00:00', timeZone: 'UTC' }] },
  },
};

/** Has either one use for each of `packages`, or a `version` of the store. */
export default defineSite({
  name: 'preparation',
  parameters: z.object({
    packages: z.string().default('tool'),
    held: z.enum(['none', 'canary', 'freeze']).default('none'),
    version: z.string().optional(),
    sha256: z.string().default(''),
  }),
  hosts: { db: {}, a: {}, b: {} },
  use: ({ parameters: { packages, held, version, sha256 } }) => {
    if (version !== undefined) return void store.on(['a', 'b'], { version, sha256 });
    const { address } = database.on('db', {}).output;
    for (const name of packages.split('+'))
      client.on(['a', 'b'], { name, start: name !== 'daemon', database: address }, { as: name, ...SETTINGS[held] });
  },
});
