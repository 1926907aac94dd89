import { defineRole, defineSite, file, z } from '@rolecall/roles';

const ledger = defineRole({
  name: 'ledger',
  backup: () => ({ paths: ['/var/lib/ledger'] }),
  resources: () => [file('/etc/ledger', { content: '' })],
});

export default defineSite({
  name: 'shop',
  hosts: { 'staging-1': {} },
  parameters: z.object({ backups: z.string().optional() }),
  use: ({ parameters: { backups } }) => {
    ledger.on('staging-1', {}, backups === undefined ? {} : { backups: JSON.parse(atob(backups)) });
  },
});
