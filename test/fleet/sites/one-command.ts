import { command, defineRole, defineSite, z } from '@rolecall/roles';

const params = z.object({ script: z.string().default('true') });

const harden = defineRole({
  name: 'harden',
  params,
  resources: ({ params: { script } }) => [command('tighten the firewall', { argv: ['sh', '-c', script] })],
});

export default defineSite({
  name: 'one-command',
  params,
  hosts: { 'host-1': {} },
  use: ({ params: { script } }) => void harden.on(['host-1'], { script }),
});
