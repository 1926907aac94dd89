import {
  act,
  defineRole,
  defineRunbook,
  defineSite,
  file,
  job,
  rotationOf,
  secretParam,
  step,
  z,
} from '@rolecall/roles';

const server = defineRole({
  name: 'server',
  params: z.object({ token: secretParam(), version: z.string(), schema: z.string(), key: secretParam() }),
  rotation: { secrets: ['token'] },
  resources: ({ params }) => [
    file('/etc/version', { content: params.version }),
    file('/etc/tokens', {
      content: [params.token, rotationOf(params, params.token)?.alsoAccept ?? []].flat().join(),
      mode: 0o600,
    }),
  ],
  jobs: ({ params }) => [
    job('migrate', { key: params.schema, run: [act.command(['migrate'], { environment: { KEY: params.key } })] }),
  ],
});

const archive = defineRole({
  name: 'archive',
  storesData: true,
  params: z.object({ key: secretParam(), version: z.string() }),
  resources: ({ params }) => [file('/etc/key', { content: `${params.version} ${params.key}`, mode: 0o600 })],
  jobs: ({ params }) => [job('index', { key: params.version, run: [act.command(['index'])] })],
});

const echo = defineRunbook({
  name: 'echo',
  params: z.object({ key: secretParam() }),
  steps: ({ hosts }) => [
    step.confirm('go', 'go on'),
    step.run('read', 'read', { on: hosts, run: [act.command(['date'])] }),
    step.run('write', 'write', { on: hosts, run: [act.command(['echo', step.output('read')])] }),
  ],
});

export default defineSite({
  name: 'versions',
  parameters: z.object({
    version: z.string().default('1'),
    schema: z.string().default('1'),
    jobKey: z.string().default('job-key'),
    archiveKey: z.string().default('vault/key'),
  }),
  hosts: { 'prod-1': {}, 'staging-1': {} },
  use: ({ secret, parameters: { version, schema, jobKey, archiveKey } }) => {
    const generated = (name: string) => secret(name, { generate: 32 });
    const first = server.on('prod-1', { token: generated('token'), key: generated(jobKey), version, schema });
    archive.on('staging-1', { key: generated(archiveKey), version }, { after: [first] });
    echo.on('prod-1', { key: generated('echo-key') });
  },
});
