import { act, defineRunbook, defineSite, secretParam, step, z } from '@rolecall/roles';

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

export default defineSite({
  name: 'scheduled',
  hosts: { 'prod-1': {} },
  use: ({ secret }) => void report.on('prod-1', { token: secret('report/token', { generate: 16 }) }),
});
