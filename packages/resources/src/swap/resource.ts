import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath } from '../contract/schema.ts';

const params = z
  .strictObject({
    path: z
      .union([z.literal('all'), absolutePath.refine((path) => !path.includes('%'), 'must not contain "%"')])
      .describe('A device or file, or `all` to have none. This is its key.'),
    on: z.boolean().default(true).describe('Whether it is used for swap, now and after a boot.'),
    sizeMiB: z
      .int()
      .min(1)
      .max(1_048_576)
      .optional()
      .describe('The size of a file, which is created or resized if needed. Not for devices.'),
    priority: z
      .int()
      .min(0)
      .max(32_767)
      .optional()
      .describe('If there are several, the highest priority is used first.'),
  })
  .refine(({ path, on }) => path !== 'all' || !on, '`all` requires `on: false`. To turn swap on, name a device or file')
  .refine(
    ({ on, sizeMiB, priority }) => on || (sizeMiB ?? priority) === undefined,
    '`sizeMiB` and `priority` cannot be used with `on: false`',
  )
  .refine(
    ({ path, sizeMiB }) => sizeMiB === undefined || !path.startsWith('/dev/'),
    '`sizeMiB` cannot be used with a device',
  );

export const swap = defineKind({
  kind: 'swap',
  summary: 'A device or file for swap, or no swap at all, now and after a boot.',
  params,
  key: ({ path }) => path,
  example: `swap('/swapfile', { sizeMiB: 2048 })

swap('all', { on: false })`,
  holdsData: false,
  notes: [
    'A device becomes swap only if it is blank (see filesystem), and a file only if it is missing or empty. Anything else is refused.',
    'Changing the size or the priority turns the swap off for a moment. That is refused if its contents do not fit into free memory. Resizing needs disk space for both the old and the new file.',
    'To switch swap on, it creates a systemd unit. To switch it off, it masks that unit, or `swap.target` for all, so /etc/fstab need not change.',
    'In a container, where /proc/sys is read-only, only the unit is managed, because the kernel belongs to the container host. The plan warns if a change therefore has no effect.',
    'A swap file must be on ext4 or xfs. Removing the resource switches swap off, and deletes the swap file if `sizeMiB` is set.',
    'If you remove a resource that switched swap off, the swap stays off until the next boot.',
  ],
});

export type SwapParams = ParamsOf<typeof swap>;
