import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';

export const hugepages = defineKind({
  kind: 'hugepages',
  summary: 'When the kernel uses transparent huge pages, now and after every boot.',
  params: z.strictObject({
    enabled: z
      .enum(['always', 'madvise', 'never'])
      .describe('Which memory uses them: all, only memory for which programs request them, or none.'),
    defrag: z
      .enum(['always', 'defer', 'defer+madvise', 'madvise', 'never'])
      .optional()
      .describe('Whether a program waits while the kernel prepares memory for a huge page. Default: not managed.'),
  }),
  key: () => 'transparent',
  example: `hugepages('never')

hugepages('madvise', { defrag: 'defer+madvise' })`,
  holdsData: false,
  notes: [
    'A host has one such setting, so two different declarations conflict.',
    'It is stored in /etc/tmpfiles.d, which systemd applies before any service starts.',
    'In a container, where /sys is read-only, only that file is managed, because the kernel belongs to the container host. The plan warns if a change therefore has no effect.',
    'Removing it deletes the file. The kernel keeps the value until the next boot, as it does if you only remove `defrag`.',
  ],
});

export type HugepagesParams = ParamsOf<typeof hugepages>;
