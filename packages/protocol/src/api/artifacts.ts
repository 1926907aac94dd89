import { z } from 'zod';
import { RunId, Sha256, UseName } from '../ids.ts';
import { MAX_ARTIFACT_BYTES } from '../limits.ts';
import { answers } from './route.ts';

/** An artifact's display name. Hosts identify artifacts only by checksum. */
export const ArtifactName = z
  .string()
  .regex(
    /^[A-Za-z0-9][A-Za-z0-9._+~-]{0,199}$/,
    'a name or version must be 1 to 200 letters, digits or any of "._+~-", and start with a letter or digit',
  );

/** An instance that was applied with an artifact. */
export const ArtifactUse = z.strictObject({ site: z.string(), instance: z.string() });
export type ArtifactUse = z.infer<typeof ArtifactUse>;

export const ArtifactRow = z.strictObject({
  sha256: Sha256,
  name: z.string(),
  version: z.string().nullable(),
  /** Size in bytes. */
  size: z.int(),
  /** Milliseconds since the epoch. */
  added: z.number(),
  operator: z.string(),
  /** Uploaded by a backup or other recipe that has not succeeded, so parts may be missing or unverified. */
  incomplete: z.boolean().optional(),
  /** The reason that pruning keeps this backup. Only set by `artifacts.unused` with `includeHeld`. */
  held: z.string().optional(),
  /** The first 100 by name. `uses` is the total. */
  usedBy: z.array(ArtifactUse),
  uses: z.int(),
  /** For a backup, the last successful restore drill and its findings. Null if there has been none. */
  drilled: z.strictObject({ site: z.string(), use: UseName, run: RunId, at: z.number(), found: z.string() }).nullable(),
});
export type ArtifactRow = z.infer<typeof ArtifactRow>;

/** An incomplete upload. */
export const UploadRow = z.strictObject({
  sha256: Sha256,
  name: z.string(),
  size: z.int(),
  /** Bytes received so far. */
  offset: z.int(),
  /** When the last chunk arrived, in milliseconds since the epoch. */
  at: z.number(),
});
export type UploadRow = z.infer<typeof UploadRow>;

const olderThanMs = z
  .int()
  .min(0)
  .max(3_660 * 86_400_000);

/** Includes backups that are held because the next one is from another, older or much smaller data set. */
const includeHeld = z.literal(true).optional();

/** Files that the controller stores for hosts. Content is uploaded in chunks with `PATCH /artifacts/SHA256`. */
export const artifactRoutes = {
  /**
   * Starts or resumes an upload. Returns the offset to continue from, which equals the size if the artifact is already
   * stored.
   */
  'artifacts.begin': answers(
    'operate',
    z.strictObject({
      sha256: Sha256,
      size: z.int().min(1).max(MAX_ARTIFACT_BYTES),
      name: ArtifactName,
      version: ArtifactName.nullable(),
      /** If the content is already stored or being uploaded, keep its name and version. */
      keepTitle: z.literal(true).optional(),
    }),
    z.strictObject({ stored: z.boolean(), offset: z.int() }),
  ),
  /** Lists the stored artifacts and the incomplete uploads. */
  'artifacts.list': answers(
    'view',
    z.strictObject({}),
    z.strictObject({
      artifacts: z.array(ArtifactRow),
      uploads: z.array(UploadRow),
      /** Bytes used by artifacts and uploads, and the limit. */
      used: z.int(),
      quota: z.int(),
    }),
  ),
  /** Lists unreferenced artifacts that haven't been added or used in a plan for `olderThanMs`. */
  'artifacts.unused': answers('view', z.strictObject({ olderThanMs, includeHeld }), z.array(ArtifactRow)),
  /** Removes the given artifacts if they are still unused. */
  'artifacts.prune': answers(
    'admin',
    z.strictObject({ hashes: z.array(Sha256).max(10_000), olderThanMs, includeHeld }),
    z.strictObject({ removed: z.array(Sha256), freed: z.int() }),
  ),
} as const;
