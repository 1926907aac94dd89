import { act, ask, defineRole, defineSite, file, job, type RolloutInput, service, z } from '@rolecall/roles';

const params = z.object({ release: z.number() });

/** A fake agent sees a restart only if the service's own parameters change. */
function resources({ params: { release } }: { readonly params: z.output<typeof params> }) {
  const program = file(`/opt/shop-${release}`, { content: '' });
  return [
    program,
    service('shop', { running: true, restartOn: [program] }),
    service('backend.socket', { enabled: true }),
  ];
}

const page = ({ params: { release } }: { readonly params: z.output<typeof params> }) => [
  file('/var/www/index.html', { content: `release ${release}` }),
];

const probe = () => ask.http('http://127.0.0.1:8080/');

const ROLES = {
  plain: defineRole({ name: 'shop', params, resources, probe }),
  static: defineRole({ name: 'shop', params, resources: page, probe }),
  moving: defineRole({
    name: 'shop',
    params,
    resources: page,
    probe: ({ params: { release } }) => ask.http(`http://127.0.0.1:8080/${release}`),
  }),
  cluster: defineRole({
    name: 'shop',
    params,
    cluster: { maxUnavailable: 1 },
    order: ({ instances }) => instances.toReversed(),
    drain: () => [act.command(['leave'])],
    undrain: ({ host }) => (host.name === 'd' ? [] : [act.command(['come-back'])]),
    resources,
    probe,
  }),
  migrating: defineRole({
    name: 'shop',
    params,
    stage: ({ params: { release } }) => [file(`/opt/shop-${release}`, { content: '' })],
    jobs: ({ params: { release } }) => [
      job('migrate', { key: release, beforeRollout: true, run: [act.command(['migrate'])] }),
    ],
    resources,
    probe,
  }),
};

const backend = defineRole({ name: 'backend', params, resources });
const proxy = defineRole({ name: 'proxy', resources: () => [file('/etc/proxy', { content: '' })] });

const motd = defineRole({
  name: 'motd',
  params,
  resources: ({ params: { release } }) => [file('/etc/motd', { content: `release ${release}` })],
});

/** Announces the release as the output of a job, which is unknown until the job has run. */
const build = defineRole({
  name: 'build',
  params,
  resources: () => [],
  jobs: ({ params: { release } }) => [job('build', { key: release, run: [act.command(['build'])], outputs: Number })],
});

const zone = (name: string) => ({ labels: { zone: name } });

export default defineSite({
  name: 'rollout',
  parameters: z.object({
    release: z.number(),
    role: z.enum(['plain', 'static', 'moving', 'dependent', 'cluster', 'migrating', 'deferred']).default('plain'),
    /** The use's settings, as JSON after a colon. */
    rollout: z.string().default(':{}'),
    motd: z.boolean().default(false),
  }),
  hosts: { a: zone('west'), b: zone('east'), c: zone('west'), d: zone('east') },
  use: ({ parameters: { release, role, rollout, ...parameters } }) => {
    const after = parameters.motd ? [motd.on(['a', 'b'], { release })] : [];
    const settings = JSON.parse(rollout.slice(1)) as RolloutInput;
    const hosts = ['a', 'b', 'c', 'd'];
    if (role === 'deferred') ROLES.plain.on(hosts, { release: build.on('a', { release }).jobs.build.outputs });
    else if (role === 'dependent')
      ROLES.static.on(
        ['a', 'b'],
        { release },
        { after: [proxy.on('c', {}, { after: [backend.on('d', { release })] })] },
      );
    else ROLES[role].on(hosts, { release }, { after, rollout: settings });
  },
});
