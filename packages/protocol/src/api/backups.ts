import { z } from 'zod';
import { Sha256, UseName } from '../ids.ts';
import { answers } from './route.ts';

/** One backup. Times are milliseconds since the epoch, and sizes are null if they are unknown. */
export const BackupRow = z.strictObject({
  site: z.string(),
  use: UseName,
  id: z.string(),
  state: z.enum(['running', 'complete', 'failed', 'deleting']),
  /** `external` is a destination in the role's own parameters. Only its last run is known. */
  storage: z.enum(['repository', 'controller', 'host', 'external']),
  started: z.number(),
  scheduled: z.boolean(),
  members: z.array(z.string()),
  bytes: z.number().nullable(),
  sentBytes: z.number().nullable(),
  /** When it last passed a drill. */
  drilled: z.number().nullable(),
  /** The reason why retention keeps it beyond its time. */
  held: z.string().nullable(),
  error: z.string().nullable(),
  /** On the controller's disk: the file that a recipe gets as `from`. */
  artifact: Sha256.optional(),
});
export type BackupRow = z.infer<typeof BackupRow>;

export const BackupProblem = z.strictObject({
  kind: z.enum([
    'unknown',
    'stale',
    'late',
    'failed',
    'drill-failed',
    'missing',
    'warnings',
    'held',
    'retention',
    'unreadable',
    'foreign',
    'wrong-key',
    'elsewhere',
    'mixed',
    'schedule',
    'unchecked',
  ]),
  message: z.string(),
  /** These identify the backup that is concerned: by its id, or by its time and host. */
  backup: z.string().optional(),
  at: z.number().optional(),
  host: z.string().optional(),
});
export type BackupProblem = z.infer<typeof BackupProblem>;

/** The state of one use's backups. */
export const BackupStatus = z.strictObject({
  site: z.string(),
  use: UseName,
  /** Whether the site sets `backups` for it. */
  configured: z.boolean(),
  /** The use's directory in its repository, if it has one. */
  location: z.string().nullable(),
  schedule: z.string().nullable(),
  /** The source and time of the repository's listing. */
  listed: z.strictObject({ by: z.enum(['controller', 'hosts']), at: z.number() }).nullable(),
  problems: z.array(BackupProblem),
});
export type BackupStatus = z.infer<typeof BackupStatus>;

/** Backups are listed newest first. */
export const BackupList = z.strictObject({ backups: z.array(BackupRow), uses: z.array(BackupStatus) });
export type BackupList = z.infer<typeof BackupList>;

export const backupRoutes = {
  /** Lists the backups of applied uses. With `cached`, it contacts neither repositories nor hosts. */
  'backups.list': answers(
    'view',
    z.strictObject({
      site: z.string().max(200).optional(),
      use: UseName.optional(),
      cached: z.boolean().optional(),
    }),
    BackupList,
  ),
  /** Lists the backups of a site that need not be applied. */
  'backups.ofSite': answers('operate', z.strictObject({ bundle: Sha256, use: UseName.optional() }), BackupList),
} as const;
