import { ask, command, defineRole, defineSite, pkg, service, unit, z } from '@rolecall/roles';

/** Keeps its dependent waiting until the package has been downloaded. */
const slow = defineRole({
  name: 'slow',
  selfContained: true,
  params: z.object({}),
  resources: () => [
    unit('slow.service', { content: '[Service]\nExecStart=/bin/sleep infinity\n' }),
    service('slow', { running: true }),
  ],
  probe: () => ask.command(['sh', '-c', 'find /var -name "tiny-early*.rpm" | grep -q .'], { reads: 'everything' }),
  outputs: ({ host }) => ({ address: host.address }),
});

const failing = defineRole({
  name: 'failing',
  params: z.object({ address: z.string() }),
  resources: () => [command('fail', { argv: ['false'] }), pkg('tiny-early')],
});

export default defineSite({
  name: 'early-download',
  hosts: { 'el-1': {} },
  use: () => {
    failing.on('el-1', { address: slow.on('el-1', {}).output.address });
  },
});
