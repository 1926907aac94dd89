import {
  act,
  defineRole,
  defineRunbook,
  defineSite,
  enrolled,
  file,
  job,
  label,
  rotationOf,
  secretParam,
  step,
  z,
} from '@rolecall/roles';

const app = defineRole({
  name: 'app',
  params: z.object({ release: z.string(), schema: z.string(), token: secretParam() }),
  repairsDrift: true,
  rotation: { secrets: ['token'] },
  resources: ({ params }) => [
    file('/etc/release', { content: params.release }),
    file('/etc/tokens', {
      content: [params.token, rotationOf(params, params.token)?.alsoAccept ?? []].flat().join(),
      mode: 0o600,
    }),
  ],
  jobs: ({ params }) => [job('migrate', { key: params.schema, run: [act.command(['migrate', params.schema])] })],
});

const report = defineRunbook({
  name: 'report',
  params: z.object({ release: z.string() }),
  steps: ({ hosts, params }) => [
    step.run('print', 'print the release', { on: hosts, run: [act.command(['report', params.release])] }),
  ],
});

export default defineSite({
  name: 'shop',
  parameters: z.object({ release: z.string(), schema: z.string() }),
  hosts: { a: {}, b: {}, ...enrolled('label.tier = app', { automatic: true }) },
  use: ({ secret, parameters: { release, schema } }) => {
    app.on(label('tier', 'app'), { release, schema, token: secret('token', { generate: 32 }) });
    report.on(['a', 'b'], { release });
  },
});
