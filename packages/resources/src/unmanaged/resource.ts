import { FINDING_KINDS } from '@rolecall/protocol/discovery';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';

export const unmanaged = defineKind({
  kind: 'unmanaged',
  summary: 'Accepts a finding of `controller discover`, with a reason. It changes nothing on the host.',
  params: z.strictObject({
    finding: z
      .string()
      .max(4096)
      .regex(
        new RegExp(`^(${FINDING_KINDS.join('|')}) .+$`),
        'expected a kind of finding and a name, such as "package htop"',
      )
      .describe('The kind and name, as `discover` prints them. The name may contain `*` and `?`. This is its key.'),
    reason: z.string().min(1).max(1000).describe('Why the site does not manage it.'),
  }),
  key: ({ finding }) => finding,
  example: `unmanaged('program /opt/vendor*', { reason: 'The vendor updates it.' })`,
  holdsData: false,
  notes: ['It takes effect once it is applied.', '`exclusive` does not remove accepted files.'],
});

export type UnmanagedParams = ParamsOf<typeof unmanaged>;
