import { bytes, releaseParam, secretParam, z } from '@rolecall/roles';

/** A single binary. A `version` alone, such as RELEASE.2025-09-07T16-13-09Z, selects MinIO's. */
const program = releaseParam.omit({ format: true, strip: true }).strict();

const drive = z.string().regex(/^(\/[A-Za-z0-9_][A-Za-z0-9._-]*)+$/, 'a drive must be an absolute path without spaces');
const drives = z.array(drive).min(1).max(64);
/** MinIO stripes each object over one erasure set of at most 16 drives. */
const setSize = z.int().min(1).max(16);
/** Short enough to be used in the name of a check. */
const shortName = z
  .string()
  .regex(
    /^[a-z0-9][a-z0-9-]{1,32}[a-z0-9]$/,
    'a name must be 3 to 34 characters long and contain only a-z, 0-9 and "-"',
  );

const oldUnit = z
  .string()
  .regex(/^\w[\w@.-]*\.service$/, 'expected a unit name like minio-server1.service')
  .refine(
    (unit) => unit !== 'minio.service',
    'the role uses minio.service itself: stop the old one instead of listing it',
  );

const bucket = z.strictObject({
  name: shortName,
  /** Whether to keep previous versions of objects. Unmanaged if omitted. */
  versioning: z.boolean().optional(),
  /** Access policy for anonymous clients. Unmanaged if omitted. */
  anonymous: z.enum(['none', 'download', 'upload', 'public']).optional(),
});

const stringOrList = z.union([z.string(), z.array(z.string())]);
/** An S3 policy document. */
const policy = z.strictObject({
  Version: z.string().default('2012-10-17'),
  Statement: z
    .array(
      z.strictObject({
        Sid: z.string().optional(),
        Effect: z.enum(['Allow', 'Deny']),
        Action: stringOrList,
        Resource: stringOrList.optional(),
        Condition: z.record(z.string(), z.record(z.string(), stringOrList)).optional(),
      }),
    )
    .min(1),
});
export type Policy = z.output<typeof policy>;

const account = z.strictObject({
  name: shortName,
  /** At least 8 characters. */
  password: secretParam(),
  /** Names of the attached policies, either from `policies` or built into MinIO. All others are detached. */
  policies: z.array(z.string()).default([]),
});

/** Parameters of the `minio` role. */
export const params = z.object({
  release: program,
  /** The `mc` client, which the role uses to check cluster health and to create buckets and users. */
  client: program,
  /** Root credentials. The user name needs at least 3 characters, and the password at least 8. */
  root: z.object({ user: secretParam(), password: secretParam() }),
  /**
   * Set to false for clients that only speak plain HTTP. Traffic between the members is then unencrypted too. A change
   * restarts all members together.
   * @default true
   */
  tls: z.boolean().default(true),
  /** CA that signs the members' certificates. Defaults to the controller's CA. */
  authority: z.object({ certificate: z.union([secretParam(), z.string()]), key: secretParam() }).optional(),
  port: z.int().min(1).max(65_535).default(9000),
  /**
   * Drive paths on each host. Each must be a separate file system. MinIO recommends XFS on a whole disk.
   * @default ['/var/lib/minio/1', '/var/lib/minio/2']
   */
  drives: drives.default(['/var/lib/minio/1', '/var/lib/minio/2']),
  /** Number of drives per erasure set. Defaults to the largest size that the drives allow. */
  setSize: setSize.optional(),
  /** Number of drives per set that may fail without data loss. Defaults to MinIO's own choice. */
  parity: z.int().min(0).max(8).optional(),
  /**
   * Server pools. A pool cannot change once it is created, so add another pool to grow. Defaults to one pool of all
   * hosts.
   */
  pools: z
    .array(
      z.strictObject({ hosts: z.array(z.string()).min(1), drives: drives.optional(), setSize: setSize.optional() }),
    )
    .default([]),
  /**
   * Units of running MinIO servers to take over. The role stops them permanently, and serves their drives itself.
   * @example ['minio-server1.service', 'minio-server2.service']
   * @default []
   */
  replaces: z.array(oldUnit).default([]),
  /** Units of other MinIO servers on these hosts that should be left alone. */
  beside: z.array(z.string()).default([]),
  /**
   * Allows drives on the system disk, which MinIO otherwise rejects. Avoid it in a new production cluster, because
   * a full disk takes the host down.
   * @default false
   */
  onSystemDisk: z.boolean().default(false),
  /** Additional `MINIO_…` settings, the same on all members. Do not put secrets here. */
  settings: z
    .record(
      z.string().regex(/^MINIO_[A-Z0-9_]{1,80}$/, 'expected a setting name like MINIO_…'),
      z.string().regex(/^[^\n\r]*$/, 'a setting must be a single line'),
    )
    .default({}),
  /**
   * Starts a throwaway server with a new release, settings or root account before any member is restarted.
   * @default true
   */
  trialStart: z.boolean().default(true),
  /**
   * Allows a release that is older than the installed one. It may be unable to read what the newer one wrote.
   * @default false
   */
  allowDowngrade: z.boolean().default(false),
  /**
   * Starts members although an erasure set has more blank or outdated drives than its parity covers. MinIO
   * deletes that set's objects.
   * @default false
   */
  allowDataLoss: z.boolean().default(false),
  /**
   * Allows settings that remove or replace the KMS key. Data that was encrypted with it becomes unreadable.
   * @default false
   */
  allowKeyChange: z.boolean().default(false),
  /** Memory limit for each server. Defaults to MinIO's own choice. */
  memory: bytes.optional(),
  openFiles: z.int().min(1024).default(65_536),
  buckets: z.array(bucket).default([]),
  policies: z.record(shortName, policy).default({}),
  users: z.array(account).default([]),
});
export type Params = z.output<typeof params>;
export type Bucket = z.output<typeof bucket>;
export type Account = z.output<typeof account>;
