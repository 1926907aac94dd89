import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { SELINUX_NOTE, selinuxName } from '../selinux/schema.ts';

export const selinuxBoolean = defineKind({
  kind: 'selinuxBoolean',
  summary: 'A switch in the SELinux policy, set now and for every later boot.',
  params: z.strictObject({
    name: selinuxName.describe('The name, as listed by `getsebool -a`. This is its key.'),
    on: z.boolean().default(true).describe('Whether it is on.'),
  }),
  key: ({ name }) => name,
  alongside: () => ({ locks: ['the SELinux policy'] }),
  example: `selinuxBoolean('httpd_can_network_connect')`,
  holdsData: false,
  notes: [SELINUX_NOTE, "Removing it restores the policy's default."],
});

export type SelinuxBooleanParams = ParamsOf<typeof selinuxBoolean>;
