import { defineRole, defineSite, file, z } from '@rolecall/roles';

const roleWith = (name: string, repairsDrift: true | 'immediately') =>
  defineRole({ name, params: z.object({}), repairsDrift, resources: () => [file('/etc/x', { content: 'x' })] });

export default defineSite({
  name: 'live',
  hosts: { a: {}, b: {} },
  use: () => {
    roleWith('eager', 'immediately').on(['a']);
    roleWith('patient', true).on(['b']);
  },
});
