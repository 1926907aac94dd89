import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath } from '../contract/schema.ts';

export const link = defineKind({
  kind: 'link',
  summary: 'A symbolic link.',
  params: z.strictObject({
    path: absolutePath.describe('The path of the link. This is its key.'),
    target: z
      .string()
      .min(1)
      .max(4095)
      .refine(
        (target) => secretsIn(target).length === 0,
        'must not contain a secret, because link targets are displayed',
      )
      .describe('The target, as written into the link. It need not exist.'),
    requireTarget: z
      .boolean()
      .optional()
      .describe('Refuse to point the link at a path that does not exist, even in a rollback.'),
  }),
  key: ({ path }) => path,
  alongside: ({ path }) => ({ paths: [path] }),
  example: `link('/etc/localtime', { target: '/usr/share/zoneinfo/Etc/UTC' })`,
  holdsData: false,
  notes: ['An existing link is replaced atomically. A file or directory at the path is never replaced.'],
});

export type LinkParams = ParamsOf<typeof link>;
