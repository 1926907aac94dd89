import { act, defineRole, defineRunbook, defineSite, secretParam, step, z } from '@rolecall/roles';

const report = defineRunbook({
  name: 'report',
  params: z.object({ token: secretParam() }),
  steps: ({ hosts, params }) => [
    step.confirm('go', 'send the report'),
    step.each('send', 'send it', {
      on: hosts,
      run: () => [act.command(['report'], { environment: { TOKEN: params.token } })],
    }),
  ],
});

const ledger = defineRole({
  name: 'ledger',
  params: z.object({}),
  resources: () => [],
  recipes: {
    backup: ({ members, given }) => ({
      steps: [step.run('dump', 'dump it', { on: members, run: [act.command(['dump', given.level ?? 'full'])] })],
    }),
  },
});

export default defineSite({
  name: 'scheduled',
  hosts: { 'prod-1': {} },
  use: ({ secret }) => {
    report.on('prod-1', { token: secret('report/token', { generate: 16 }) });
    ledger.on('prod-1');
  },
});
