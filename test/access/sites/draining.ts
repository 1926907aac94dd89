import { act, defineRole, defineSite, file, secretParam, z } from '@rolecall/roles';

const server = defineRole({
  name: 'server',
  params: z.object({ password: secretParam() }),
  resources: () => [file('/etc/server', { content: 'x' })],
  drain: ({ params }) => [act.command(['drain'], { environment: { PASSWORD: params.password } })],
});

/** Applying it needs no secret. Draining its host, as a patch does, would deliver one of production. */
export default defineSite({
  name: 'draining',
  hosts: { 'staging-1': {} },
  use: ({ secret }) => void server.on(['staging-1'], { password: secret('prod/password') }),
});
