import {
  act,
  artifact,
  command,
  defineRole,
  defineSite,
  directory,
  file,
  pkg,
  service,
  unit,
  z,
} from '@rolecall/roles';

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
  selfContained: true,
  params: z.object({ name: z.string(), start: z.boolean(), database: z.string() }),
  resources: ({ params: { name, start }, peers }) => [
    pkg(name, { start }),
    // Changes on the old hosts when one is added.
    file(`/etc/${name}.peers`, { content: `${peers.length}\n` }),
  ],
});

const keeper = defineRole({
  name: 'keeper',
  params: z.object({ database: z.string() }),
  cluster: { maxUnavailable: 1 },
  resources: () => [
    directory('/srv/keeper', { owner: 'daemon' }),
    unit('keeper.service', { content: '[Service]\nExecStart=/bin/sleep infinity\n' }),
    service('keeper', { running: true }),
  ],
});

/** Has a command that only its first package makes necessary, and a download that may fail. */
const layered = defineRole({
  name: 'layered',
  params: z.object({ database: z.string(), sha256: z.string() }),
  resources: ({ params: { sha256 } }) => {
    const conf = file('/etc/eager.conf', { content: 'configured\n' });
    return [
      pkg('eager'),
      conf,
      artifact('/opt/extra', { version: '1', sha256, url: 'http://127.0.0.1:8080/extra', format: 'file' }),
      command('migrate', {
        argv: ['touch', '/root/migrated'],
        unless: ['sh', '-c', 'test -e /root/migrated || ! test -e /opt/extra'],
      }),
      pkg('tool'),
      service('eager', { running: true, restartOn: [conf] }),
    ];
  },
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

/** Has either one use for each of `packages` and another role, or a `version` of the store. */
export default defineSite({
  name: 'preparation',
  parameters: z.object({
    packages: z.string().default('tool'),
    held: z.enum(['none', 'canary', 'freeze']).default('none'),
    hosts: z.string().default('a+b'),
    also: z.enum(['none', 'keeper', 'layered']).default('none'),
    version: z.string().optional(),
    sha256: z.string().default(''),
  }),
  hosts: { db: {}, a: {}, b: {} },
  use: ({ parameters: { packages, held, hosts, also, version, sha256 } }) => {
    if (version !== undefined) return void store.on(['a', 'b'], { version, sha256 });
    const { address } = database.on('db', {}).output;
    for (const name of packages.split('+').filter(Boolean)) {
      const params = { name, start: name !== 'daemon', database: address };
      client.on(hosts.split('+'), params, { as: name, ...SETTINGS[held] });
    }
    if (also === 'keeper') keeper.on('a', { database: address });
    if (also === 'layered') layered.on('a', { database: address, sha256 });
  },
});
