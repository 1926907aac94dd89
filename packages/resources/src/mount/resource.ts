import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath } from '../contract/schema.ts';

export const mount = defineKind({
  kind: 'mount',
  summary: 'A file system mounted at a path, now and at boot, by a systemd unit.',
  params: z.strictObject({
    path: absolutePath
      .refine((path) => path !== '/', 'the root file system cannot be managed')
      .describe('The path. This is its key.'),
    source: z
      .string()
      .max(4096)
      .regex(/^[^\s%]+$/, 'must not contain white space or "%"')
      .refine((source) => secretsIn(source).length === 0, 'must not contain a secret, because every user can read it')
      .describe('The source: a device, `UUID=…`, `LABEL=…`, `server:/export`, or a word such as `tmpfs`.'),
    type: z
      .string()
      .regex(/^[a-z0-9._-]{1,32}$/, 'must be a file system type, such as xfs or nfs4')
      .describe('The type of the file system: `ext4`, `xfs`, `nfs4`, `tmpfs` …; `none` for a bind mount.'),
    options: z
      .array(
        z
          .string()
          .regex(/^[^\s,%]+$/, 'must not contain white space, "," or "%"')
          .refine((option) => option !== 'nofail', 'use `nofail: true` instead')
          .refine(
            (option) => option !== 'noauto' && !/^(x-systemd\.|x-initrd\.)/.test(option),
            'noauto and x-systemd.… options work only in /etc/fstab',
          ),
      )
      .max(64)
      .default([])
      .describe('Mount options, such as `noatime`.'),
    nofail: z
      .boolean()
      .default(false)
      .describe(
        'Whether the host boots if it cannot be mounted. Services start once it is mounted or has failed. Without `nofail`, such a boot ends in an emergency shell.',
      ),
  }),
  key: ({ path }) => path,
  example: `mount('/var/lib/cassandra', { source: 'LABEL=data', type: 'xfs', options: ['noatime'], nofail: true })`,
  holdsData: false,
  notes: [
    'It is a unit and not a line of /etc/fstab, so nobody else edits it. A path in /etc/fstab is refused.',
    'The directory is created if needed. One that is not empty is refused, because its contents would be hidden.',
    'All parent directories must be writable only by root, because other users could otherwise redirect the mount.',
    'If another file system is mounted there, it is left alone, and reported.',
    'Added and removed options are applied by remounting. If the file system ignores a change, plans warn about it until the next boot. If it rejects one, the apply fails and the unit stays as it was.',
    '`ro`, `noexec`, `nosuid`, `nodev`, `nosymfollow`, `sync`, `lazytime` and the access time options are compared with the running kernel in both directions. So are the values of `size`, `nr_inodes`, `commit` and `errors`. Plans warn if the kernel lists another value or the opposite of any other declared option, or an undeclared one such as `nobarrier`, `discard` or `soft`.',
    'Removing it unmounts it, and leaves the directory and the data. If it is in use, the removal fails.',
  ],
});

export type MountParams = ParamsOf<typeof mount>;
