import { defineRole, defineSite, file, z } from '@rolecall/roles';

const pair = defineRole({
  name: 'pair',
  backup: () => ({ paths: ['/var/lib/pair'] }),
  resources: () => [file('/etc/pair', { content: '' })],
});

export default defineSite({
  name: 'pair',
  hosts: { 'staging-1': {}, 'prod-1': {} },
  parameters: z.object({ path: z.string(), revision: z.string() }),
  use: ({ parameters: { path } }) => {
    pair.on(['staging-1', 'prod-1'], {}, { backups: { repository: { type: 'directory', path } } });
  },
});
