import { defineRole, defineSite, file, secretParam, z } from '@rolecall/roles';

const app = defineRole({
  name: 'app',
  params: z.object({ password: secretParam() }),
  resources: ({ params }) => [file('/etc/password', { content: `${params.password}`, mode: 0o600 })],
});

export default defineSite({
  name: 'stores',
  parameters: z.object({ name: z.string() }),
  hosts: { 'web-1': {} },
  use: ({ secret, parameters }) => void app.on('web-1', { password: secret(parameters.name, { generate: 16 }) }),
});
