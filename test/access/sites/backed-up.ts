import { defineRole, defineSite, file, z } from '@rolecall/roles';

const ledger = defineRole({
  name: 'ledger',
  backup: () => ({ paths: ['/var/lib/ledger'] }),
  resources: () => [file('/etc/ledger', { content: '' })],
});

export default defineSite({
  name: 'shop',
  hosts: { 'staging-1': {} },
  parameters: z.object({ backups: z.string() }),
  use: ({ secret, parameters }) => {
    const withSecret = (key: string, value: string) => (key === 'secretKey' ? secret(value, { generate: 16 }) : value);
    ledger.on('staging-1', {}, { backups: JSON.parse(atob(parameters.backups), withSecret) });
  },
});
