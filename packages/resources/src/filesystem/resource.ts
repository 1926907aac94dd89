import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath, argumentList } from '../contract/schema.ts';

export const devicePath = absolutePath.refine(
  (path) => path.startsWith('/dev/'),
  'must be a path below /dev, such as /dev/sdb or /dev/disk/by-id/…',
);

export const filesystem = defineKind({
  kind: 'filesystem',
  summary: 'A file system on a device, created only if the device is blank, and optionally grown with it.',
  params: z.strictObject({
    device: devicePath.describe(
      'The device. Names below /dev/disk/by-id stay the same when you add disks. This is its key.',
    ),
    type: z.enum(['ext4', 'xfs', 'btrfs']).describe('The type of the file system.'),
    label: z
      .string()
      .regex(/^[A-Za-z0-9_.-]{1,12}$/, 'must have 1 to 12 letters, digits, "_", "-" or "."')
      .optional()
      .describe('Its label, by which you can mount it. It is set only at creation; plans warn if it differs later.'),
    options: argumentList
      .optional()
      .describe('More arguments for mkfs, such as `["-m", "1"]`. Used only when it is created.'),
    grow: z
      .boolean()
      .optional()
      .describe('Whether to grow the file system when its device has become larger. Default: false.'),
  }),
  key: ({ device }) => device,
  example: `filesystem('/dev/disk/by-id/virtio-data', { type: 'xfs', label: 'data', grow: true })`,
  holdsData: true,
  notes: [
    'A device is blank if blkid and wipefs both find nothing, checked again just before creation. Anything else is refused and left alone, even a partition table or an empty file system of another type.',
    "It is never created again, never shrunk (not even by a rollback), and never removed: `remove: 'always'` fails with an error.",
    '`grow` works while the file system is mounted read-write, and ignores up to 32 MiB of unused space. It does not enlarge a partition or a logical volume.',
    'It needs the package with its mkfs: e2fsprogs, xfsprogs or btrfs-progs.',
  ],
});

export type FilesystemParams = ParamsOf<typeof filesystem>;
