import { z } from 'zod';
import { firstConflictingParam } from '../contract/conflicting-params.ts';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { localName } from '../user/resource.ts';

export const group = defineKind({
  kind: 'group',
  summary: 'A local group, in /etc/group. Its members are declared with the users.',
  params: z.strictObject({
    name: localName.describe('The name. This is its key.'),
    gid: z
      .int()
      .min(0)
      .max(4_294_967_294)
      .optional()
      .describe('The group ID. Default: the next free one, unmanaged after creation.'),
    system: z.boolean().default(false).describe('Whether a new group gets an ID from the range for system groups.'),
  }),
  key: ({ name }) => name,
  // Either declaration may create the group, so both must agree.
  clash: (first, other) => firstConflictingParam(first, other, ['gid', 'system']),
  example: `group('app', { system: true })`,
  holdsData: true,
  notes: ['If the ID of a group changes, its files keep the old ID, and the plan warns about that.'],
});

export type GroupParams = ParamsOf<typeof group>;
