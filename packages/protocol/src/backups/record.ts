// Host programs bundle this module, so it does without zod.

/** A manual backup has the ticket of its recipe. A scheduled one has the time at which it was due, and `-timer`. */
export const BACKUP_ID = /^\d{8}-\d{6}-[0-9a-z]{5}$/;

export const scheduledBackupId = (due: number): string =>
  `${new Date(due).toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-')}-timer`;

export const isScheduledBackup = (id: string): boolean => id.endsWith('-timer');

/** The name of a recipe's step that backs up to the repository. With several members, each has a number after it. */
export const BACKUP_STEP = 'to-repository';

/** One host's share of a backup, stored in the repository as `catalog/ID.HOST.json`. Times are Unix milliseconds. */
export interface BackupPart {
  readonly format: 1;
  readonly id: string;
  readonly host: string;
  /** The hosts whose parts make up the backup. */
  readonly members: readonly string[];
  readonly state: 'running' | 'complete' | 'failed' | 'deleting';
  readonly started: number;
  /** When it ended, or last showed that it is running. */
  readonly updated: number;
  /** The directory of its restic repository. */
  readonly store: string;
  readonly snapshot?: string;
  /** A hash of what must be the same for all parts, such as the distribution of the data. */
  readonly agreement?: string;
  readonly bytes?: number;
  readonly sentBytes?: number;
  readonly error?: string;
  /** The number of warnings, such as for omitted data. Their text may name objects, so it stays out of the catalog. */
  readonly warnings?: number;
  /** The reason for keeping it beyond its time. */
  readonly held?: string | undefined;
}

/** A host's last view of the repository, for a controller that cannot read it. */
export interface BackupReport {
  readonly format: 1;
  /** The location of the cluster's directory. */
  readonly location: string;
  /** When `parts` was read, or 0 if it never was. */
  readonly listed: number;
  readonly parts: readonly BackupPart[];
  /** The paths of catalog entries that are damaged, or from a newer release. */
  readonly unreadable?: readonly string[];
  /** The last attempt's failure, which the repository may not have recorded. */
  readonly failure?: { readonly id: string; readonly at: number; readonly message: string } | undefined;
  /** The error from deleting old backups after the last backup. */
  readonly retentionError?: string | undefined;
}

export const BACKUPS_DIRECTORY = '/var/lib/rolecall-backups';
export const backupReportPath = (use: string): string => `${BACKUPS_DIRECTORY}/${use}.json`;

type Check = (value: unknown) => boolean;
const matches =
  (pattern: RegExp): Check =>
  (value) =>
    typeof value === 'string' && pattern.test(value);
const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined || check(value);
const isCount: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) < 8e15;
const isHost = matches(/^[a-z0-9][a-z0-9-]{0,62}$/);
const isMessage = matches(/^.{0,2000}$/s);

const FIELDS: Readonly<Record<keyof BackupPart, Check>> = {
  format: (value) => value === 1,
  id: matches(BACKUP_ID),
  host: isHost,
  members: (value) => Array.isArray(value) && value.length > 0 && value.every(isHost),
  state: matches(/^(running|complete|failed|deleting)$/),
  started: isCount,
  updated: isCount,
  store: matches(/^restic(-[a-z0-9-]{1,63})?$/),
  snapshot: optional(matches(/^[0-9a-f]{8,64}$/)),
  agreement: optional(matches(/^[0-9a-f]{16}$/)),
  bytes: optional(isCount),
  sentBytes: optional(isCount),
  warnings: optional(isCount),
  error: optional(isMessage),
  held: optional(isMessage),
};

export function isBackupPart(value: unknown): value is BackupPart {
  if (typeof value !== 'object' || value === null) return false;
  const fields = value as Readonly<Record<string, unknown>>;
  return (
    Object.keys(fields).every((name) => Object.hasOwn(FIELDS, name)) &&
    Object.entries(FIELDS).every(([name, check]) => check(fields[name])) &&
    (fields.state !== 'complete' || fields.snapshot !== undefined)
  );
}

/** A backup that is dated further ahead than this comes from a wrong clock. */
export const MAX_CLOCK_SKEW_MS = 300_000;
