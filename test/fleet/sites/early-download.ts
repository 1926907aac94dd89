import { command, defineRole, defineSite, pkg, z } from '@rolecall/roles';

const failing = defineRole({
  name: 'failing',
  selfContained: true,
  params: z.object({}),
  resources: () => [command('fail', { argv: ['false'] }), pkg('tiny-early')],
  outputs: ({ host }) => ({ address: host.address }),
});

const waiting = defineRole({
  name: 'waiting',
  params: z.object({ address: z.string() }),
  resources: () => [pkg('tiny-early')],
});

export default defineSite({
  name: 'early-download',
  hosts: { 'el-1': {} },
  use: () => {
    waiting.on('el-1', { address: failing.on('el-1', {}).output.address });
  },
});
