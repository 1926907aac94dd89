import { z } from 'zod';

const sha256 = z.string().regex(/^[0-9a-f]{64}$/, 'expected a SHA-256 checksum');

/** The checksums of a site's downloads, and the digests of its images. Entries are keyed by upstream's address. */
export const LockFile = z.strictObject({
  schema: z.literal('rolecall/lock/1'),
  /** Replacements for the start of an address or an image's name. */
  mirrors: z.record(z.string().min(1), z.string().min(1)),
  files: z.record(
    z.string(),
    z.strictObject({
      sha256,
      /** The published checksum file that the download was verified against. */
      checksums: z.string().optional(),
      /** The checksums that `--update` has replaced. Hosts may still have those files. */
      previous: z.array(sha256).optional(),
    }),
  ),
  images: z.record(z.string(), z.strictObject({ sha256 })),
});
export type LockFile = z.infer<typeof LockFile>;
