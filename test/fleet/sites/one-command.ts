import { command, defineRole, defineSite, z } from '@rolecall/roles';

const params = z.object({ script: z.string().default('true') });

const harden = defineRole({
  name: 'harden',
  params,
  resources: ({ params: { script } }) => [command('tighten the firewall', { argv: ['sh', '-c', script] })],
});

export default defineSite({
  name: 'one-command',
  parameters: params,
  hosts: { 'host-1': {} },
  use: ({ parameters: { script } }) => void harden.on(['host-1'], { script }),
});
