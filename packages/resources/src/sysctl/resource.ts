import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { numberOrText } from '../contract/schema.ts';

export const sysctl = defineKind({
  kind: 'sysctl',
  summary: 'A kernel setting, set at once and stored in /etc/sysctl.d.',
  params: z.strictObject({
    name: z
      .string()
      .max(200)
      .regex(
        /^[A-Za-z0-9_-]+([./][A-Za-z0-9_:.-]+)+$/,
        'must be a name as sysctl shows it, such as vm.max_map_count or net/ipv4/conf/eth0.1/forwarding',
      )
      .refine((key) => !/(^|[./])\.{1,2}([./]|$)/.test(key), 'must not have an empty part')
      .describe('The name, as shown by sysctl. This is its key.'),
    value: numberOrText(
      z
        .string()
        .min(1)
        .max(4096)
        .regex(/^[^\n\r]*\S[^\n\r]*$/, 'must be a single line')
        .refine((value) => secretsIn(value).length === 0, 'must not be a secret, because every user can read it'),
    ).describe(
      'The value. It is compared as the kernel stores it, so `8080,8081` equals `8080-8081`, and trailing fields can be omitted.',
    ),
  }),
  key: ({ name }) => name,
  example: `sysctl('vm.max_map_count', { value: 262144 })`,
  holdsData: false,
  notes: [
    'In a container, where /proc/sys is read-only, only the file in /etc/sysctl.d is managed, because the kernel belongs to the container host. The plan warns if a change therefore has no effect.',
    'The value is saved only after the kernel has accepted it.',
    'If a later file in /etc/sysctl.d, or /etc/sysctl.conf, sets another value, a second file (`zz-rolecall-…`) overrides it at boot. `sysctl --system` and `sysctl -p` apply /etc/sysctl.conf last, so every plan warns until you remove the key there.',
    'For the settings of `nf_conntrack`, `br_netfilter`, `ip_vs` and other common modules, the module is loaded now and early at boot. For any other module, declare its `kernelModule` first.',
    'Setting `accept_redirects`, `send_redirects` or `secure_redirects` to 0 for `all` also sets it on each interface, unless the interface has its own line in /etc/sysctl.d. The kernel would otherwise keep handling redirects there.',
    'A few values are locked until the next boot, such as `kernel.modules_disabled = 1`. A rollback restores the file, and the plan warns about this first.',
    'Removing it deletes the file. The kernel keeps the value until the next boot.',
  ],
});

export type SysctlParams = ParamsOf<typeof sysctl>;
