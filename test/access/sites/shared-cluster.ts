import { ask, defineRole, defineSite, file, z } from '@rolecall/roles';

const db = defineRole({
  name: 'db',
  params: z.object({}),
  observe: () => ({ state: ask.command(['state']) }),
  decide: () => ({}),
  cluster: { maxUnavailable: 1 },
  resources: () => [file('/etc/db', { content: '' })],
});

export default defineSite({
  name: 'shared-cluster',
  hosts: { 'staging-1': {}, 'prod-1': {} },
  use: () => void db.on(['staging-1', 'prod-1']),
});
