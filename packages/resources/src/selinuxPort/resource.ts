import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { SELINUX_NOTE, selinuxName } from '../selinux/schema.ts';

export const selinuxPort = defineKind({
  kind: 'selinuxPort',
  summary: 'The SELinux type of a port, which decides the services that may use it.',
  params: z.strictObject({
    port: z
      .string()
      .regex(
        /^[1-9]\d{0,4}(-[1-9]\d{0,4})?\/(tcp|udp)$/,
        'expected a port or range with its protocol, such as 8081/tcp or 6000-6010/udp',
      )
      .refine((text) => {
        const [first = 0, last] = (text.match(/\d+/g) ?? []).map(Number);
        return (last ?? first) <= 65_535 && (last === undefined || first < last);
      }, 'ports must be at most 65535, and a range must ascend')
      .describe('The port or range with its protocol, such as `8081/tcp`. This is its key.'),
    type: selinuxName.describe('The type, as listed by `semanage port -l`.'),
  }),
  key: ({ port }) => port,
  alongside: () => ({ locks: ['the SELinux policy'] }),
  example: `selinuxPort('8081/tcp', { type: 'http_port_t' })`,
  holdsData: false,
  notes: [SELINUX_NOTE, 'It overrides the type that the policy has for this port. Removing it restores that type.'],
});

export type SelinuxPortParams = ParamsOf<typeof selinuxPort>;
