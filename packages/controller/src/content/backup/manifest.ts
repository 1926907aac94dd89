import { Sha256 } from '@rolecall/protocol';
import { z } from 'zod';

/** Paths that a backup may restore, relative to the data directory. */
const PART =
  /^(store\.db|secrets\.key|operator\.token|(ca|services-ca)\/[a-z0-9][a-z0-9.-]{0,60}|blobs\/[0-9a-f]{64})$/;

export const isRestorable = (path: string): boolean => PART.test(path);

/** The first entry of a controller backup. The remaining entries are the files listed in `parts`, in order. */
export const BackupManifest = z.strictObject({
  schema: z.literal('rolecall/data/1'),
  /** Release of the controller that wrote the backup. */
  release: z.string().max(64),
  /** Creation time, in milliseconds since the epoch. */
  at: z.int().min(0),
  /** URL that hosts used to reach the controller, or null if it was not running. */
  url: z.string().max(300).nullable(),
  /** Total size of the excluded artifacts, in bytes. */
  left: z.int().min(0),
  parts: z.array(z.strictObject({ path: z.string().regex(PART), size: z.int().min(0), sha256: Sha256 })).max(500_000),
});
export type BackupManifest = z.infer<typeof BackupManifest>;
export type Part = BackupManifest['parts'][number];

/** Fields common to all manifest formats, including those of future releases. */
export const AnyManifest = z.object({ schema: z.string().max(64), release: z.string().max(64) });

export const MANIFEST = 'backup.json';
/** Maximum manifest size in bytes. Enough for 500,000 parts. */
export const MAX_MANIFEST = 128 * 1024 ** 2;
