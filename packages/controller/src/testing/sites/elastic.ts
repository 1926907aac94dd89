import { defineRole, defineSite, enrolled, file, git, label, requireFact, secretParam, z } from '@rolecall/roles';

const web = defineRole({
  name: 'web',
  params: z.object({ version: z.number() }),
  cluster: { maxUnavailable: 1 },
  resources: ({ params }) => [file('/etc/web', { content: `${params.version}` })],
  outputs: ({ host }) => host.name,
});

const balancer = defineRole({
  name: 'balancer',
  params: z.object({ backends: z.array(z.string()), allowed: z.array(z.string()), key: secretParam().optional() }),
  resources: ({ params, host }) => [
    file('/etc/balancer', { content: [...params.backends, ...params.allowed].join(' ') }),
    ...(params.key === undefined
      ? []
      : [
          file('/etc/key', { content: `${params.key}`, mode: 0o600 }),
          file('/etc/cache', {
            content: requireFact(host.facts.mounts)
              .map(({ size }) => size)
              .join(),
          }),
          git('/srv/pages', { repository: 'https://git.example.com/pages.git', ref: 'main' }),
        ]),
  ],
});

const db = defineRole({
  name: 'db',
  params: z.object({}),
  storesData: true,
  resources: () => [file('/etc/db', { content: '' })],
});

/** The host `a` is in front of the hosts that are enrolled with `tier=web`. In version 9, it has a secret and a checkout, and uses a fact. */
export default defineSite({
  name: 'shop',
  parameters: z.object({ version: z.number().default(1) }),
  hosts: {
    a: { labels: { stores: 'yes' } },
    ...enrolled('label.env = production', { automatic: true }),
    ...enrolled('label.env = manual'),
  },
  use: ({ parameters: { version }, addresses, secret }) => {
    const servers = web.on(label('tier', 'web'), { version });
    balancer.on(['a'], {
      backends: servers.outputs,
      allowed: addresses(label('tier', 'web')),
      ...(version === 9 && { key: secret('balancer/key', { generate: 16 }) }),
    });
    db.on(label('stores', 'yes'), {});
  },
});
