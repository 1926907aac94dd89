import { z } from 'zod';
import { answers } from './route.ts';

const DAY_MS = 86_400_000;
/** How long history is kept, in milliseconds. Null keeps it forever. */
const KeepMs = z
  .int()
  .min(DAY_MS)
  .max(36_500 * DAY_MS)
  .nullable();

/** Methods for the controller's data directory. Times are milliseconds since the epoch, and sizes are bytes. */
export const dataRoutes = {
  /** Returns the store's size, integrity and retention. */
  'data.status': answers(
    'view',
    z.strictObject({}),
    z.strictObject({
      folder: z.string(),
      /** The last integrity check of the store. `damage` is null if it passed. Null with PostgreSQL, which is not checked. */
      check: z.strictObject({ at: z.number(), damage: z.string().nullable() }).nullable(),
      /** The last pruning pass since the controller started. */
      lastPass: z.strictObject({ at: z.number(), error: z.string().nullable() }).nullable(),
      /** Null if the store is damaged. */
      store: z
        .strictObject({
          bytes: z.int(),
          freeBytes: z.int(),
          keepMs: KeepMs,
          /** False for an upgraded store until an admin sets a retention. */
          hasRetention: z.boolean(),
          /** How many applied catalogs, artifacts and packs the store lists although their content is gone. */
          missingBlobs: z.int(),
          /** When the controller was last backed up, or null if it never was. */
          backedUp: z.number().nullable().optional(),
        })
        .nullable(),
    }),
  ),
  /** Records that the client has stored a backup from `GET /data/unconfirmed`, so that `doctor` counts it. */
  'data.confirm': answers('admin', z.strictObject({}), z.strictObject({})),
  /** Returns the SHA-256 of the host CA's public key, by which a recovery key recognizes this controller's backups. */
  'data.fingerprint': answers('view', z.strictObject({}), z.strictObject({ fingerprint: z.string() })),
  /** Sets how long history is kept. */
  'data.retain': answers('admin', z.strictObject({ keepMs: KeepMs }), z.strictObject({})),
  /** Runs a pruning pass now, and returns how many runs and blobs it deleted. */
  'data.prune': answers('admin', z.strictObject({}), z.strictObject({ runs: z.int(), blobs: z.int() })),
} as const;
