import { defineRole, defineSite, exclusive, file, sudoers, unmanaged, z } from '@rolecall/roles';

const rules = defineRole({
  name: 'rules',
  params: z.object({}),
  resources: () => [
    sudoers('declared', { content: 'root ALL=(ALL) ALL\n' }),
    file('/etc/declared.conf', { content: 'as declared\n' }),
    unmanaged('sudo /etc/sudoers.d/vendor', { reason: 'The vendor needs it.' }),
  ],
});

const tidy = defineRole({ name: 'tidy', params: z.object({}), resources: () => [exclusive('/etc/sudoers.d')] });

export default defineSite({
  name: 'exclusive',
  hosts: { manual: {} },
  use: () => {
    rules.on(['manual']);
    tidy.on(['manual']);
  },
});
