import { act, defineRole, defineRunbook, defineSite, enrolled, file, label, service, step, z } from '@rolecall/roles';

const params = z.object({ version: z.string(), workers: z.int().default(1) });

function resourcesOf(name: string, { version, workers }: z.output<typeof params>) {
  const config = file(`/etc/${name}.conf`, { content: `version = ${version}\nworkers = ${workers}\n` });
  return [config, service(name, { running: true, restartOn: [config] })];
}

const roleOf = (name: string) =>
  defineRole({ name, params, resources: (context) => resourcesOf(name, context.params) });

const database = defineRole({
  name: 'database',
  params,
  resources: (context) => resourcesOf('database', context.params),
  recipes: {
    backup: ({ peers }) => ({
      steps: [step.run('dump', 'dump the data', { on: peers, run: [act.command(['dump'])] })],
    }),
  },
});

const flush = defineRunbook({
  name: 'flush',
  parameters: z.object({ cache: z.enum(['pages', 'sessions']) }),
  steps: ({ hosts, parameters }) => [
    step.confirm('go', 'check that traffic is low'),
    step.each('flush', `flush the ${parameters.cache}`, {
      on: hosts,
      run: () => [act.command(['flush', parameters.cache])],
    }),
  ],
});

const vacuum = defineRunbook({
  name: 'vacuum',
  steps: ({ hosts }) => [step.run('vacuum', 'reclaim space', { on: hosts, run: [act.command(['vacuum'])] })],
});

export default defineSite({
  name: 'shop',
  parameters: z.object({
    version: z
      .string()
      .regex(/^\d+\.\d+$/)
      .describe('The release, such as 2.4'),
    workers: z.int().min(1).default(4),
  }),
  hosts: enrolled('label.tier exists'),
  use: ({ parameters }) => {
    const tier = (name: string) => label('tier', name);
    const stores = [database.on(tier('db'), { version: '16' }), roleOf('cache').on(tier('cache'), { version: '7' })];
    const api = roleOf('api').on(tier('api'), { version: '1' }, { after: stores });
    roleOf('worker').on(tier('worker'), { version: '1' }, { after: stores });
    roleOf('web').on(tier('web'), parameters, { after: [api], rollout: { canary: 1, batch: '50%' } });
    flush.on(tier('cache'));
    vacuum.on(tier('db'));
  },
});
