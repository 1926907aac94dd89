import { act, ask, command, defineRole, defineSite, file, secretParam, service, z } from '@rolecall/roles';

const params = z.object({ version: z.number() });

/** Each version changes two files, drops one and adds one. */
const app = defineRole({
  name: 'app',
  params,
  resources: ({ params: { version } }) =>
    ['one', 'two', `only-${version}`].map((name) => file(`/etc/app/${name}`, { content: `version ${version}` })),
});

/** Versions 1 and 2 are the same. */
const cron = defineRole({
  name: 'cron',
  params,
  repairsDrift: true,
  resources: ({ params: { version } }) => [file('/etc/cron', { content: `version ${Math.max(2, version)}` })],
});

/** A cluster that names its version in everything that it asks of a host or runs there. */
const db = defineRole({
  name: 'db',
  params,
  cluster: { maxUnavailable: 1 },
  observe: { state: ({ params: { version } }) => ask.file(`/code-of-version-${version}`, { parse: () => true }) },
  decide: () => ({}),
  drain: ({ params: { version } }) => [act.command([`code-of-version-${version}`])],
  resources: ({ params: { version } }) => {
    const config = file(`/etc/code-of-version-${version}`, { content: '' });
    return [config, service('db', { running: true, restartOn: [config] })];
  },
  probe: ({ params: { version } }) => ask.file(`/code-of-version-${version}`, { until: () => true }),
});

const tool = defineRole({
  name: 'tool',
  params: z.object({ password: secretParam() }),
  resources: ({ params: { password } }) => [
    file('/etc/tool', { content: `${password}` }),
    command('install', { argv: ['install'], creates: '/opt/tool' }),
    command('always', { argv: ['true'] }),
  ],
});

export default defineSite({
  name: 'shop',
  parameters: z.object({ version: z.number().default(1), extra: z.enum(['none', 'db', 'tool']).default('none') }),
  hosts: { a: {}, b: {}, c: {}, d: {} },
  use: ({ parameters: { version, extra }, secret }) => {
    app.on(['a', 'b', 'c'], { version });
    cron.on(version === 3 ? ['a', 'b'] : ['b', 'c'], { version });
    if (extra === 'db') db.on(['a', 'b', 'c'], { version });
    if (extra === 'tool') tool.on(['d'], { password: secret('store/password', { generate: 16 }) });
  },
});
