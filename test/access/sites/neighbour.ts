import { defineRole, defineSite, file, z } from '@rolecall/roles';

const inventory = defineRole({
  name: 'inventory',
  params: z.object({}),
  resources: ({ peers }) => [file('/etc/inventory', { content: peers.map(({ facts }) => facts.hostname).join() })],
});

/** Copies a fact of the production host to the staging host. */
export default defineSite({
  name: 'neighbour',
  hosts: { 'staging-1': {}, 'prod-1': {} },
  use: () => void inventory.on(['staging-1', 'prod-1']),
});
