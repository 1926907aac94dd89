import { z } from 'zod';

export const selinuxName = z.string().regex(/^[A-Za-z]\w{0,127}$/, 'may contain only letters, digits and "_"');

export const SELINUX_NOTE =
  'It needs the package policycoreutils-python-utils. If SELinux is disabled, it changes nothing.';
