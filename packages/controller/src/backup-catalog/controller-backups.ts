import type { BackupList, BackupProblem, BackupRow } from '@rolecall/protocol/api/backups';
import { MAX_CLOCK_SKEW_MS } from '@rolecall/protocol/backups/record';
import { lastDue, parseBackupSchedule } from '@rolecall/protocol/backups/schedule';
import { CONTROLLER_USE, repositoryLocation, subRepository } from '@rolecall/protocol/backups/settings';
import { archivePath } from '../content/recovery/archive.ts';
import { sitesWithUnprotectedKeys, unprotectedKeys } from '../content/recovery/unprotected-keys.ts';
import { sitesOnHosts } from '../store/applied/applied-state.ts';
import {
  type ApprovedBackup,
  type ControllerBackupStatus,
  controllerBackupStatus,
  controllerBackups,
} from '../store/controller-backups.ts';
import type { Database } from '../store/core/database.ts';
import { dateText } from '../stored-backups/repository-rows.ts';

const GRACE_MS = 3_600_000;
const AWAITS_ADMIN: BackupProblem = {
  kind: 'schedule',
  message: "a change to the controller's backups awaits an admin",
};
const PAUSED: BackupProblem = {
  kind: 'schedule',
  message: "the controller's backups have been paused since its restore",
};

type Status = Omit<ControllerBackupStatus, 'name'>;

function findProblems({ settings, since, paused }: ApprovedBackup, { attempt, stored }: Status, now: number) {
  if (paused) return [PAUSED];
  const problems: BackupProblem[] = [];
  const newest = stored?.backups.find(({ at }) => at <= now)?.at;
  const schedule = parseBackupSchedule(settings.schedule || '');
  const due = newest === undefined ? since : schedule && lastDue(schedule, newest) + schedule.periodMs;
  if (due !== undefined && now > due + GRACE_MS)
    problems.push({ kind: 'late', message: `the backup due at ${dateText(due)} is late`, at: due });
  // Retries have the same `at`, so that they cause only one notice.
  if (attempt?.error !== undefined)
    problems.push({ kind: 'failed', message: `the last backup failed: ${attempt.error}`, at: newest ?? since });
  if (newest === undefined) problems.push({ kind: 'missing', message: 'it has no known backup' });
  return [...problems, ...(stored ? repositoryProblems(stored, now) : [])];
}

function repositoryProblems(stored: NonNullable<Status['stored']>, now: number): readonly BackupProblem[] {
  const problems: BackupProblem[] = [];
  const future = stored.backups.find(({ at }) => at > now + MAX_CLOCK_SKEW_MS);
  if (future) problems.push({ kind: 'unreadable', message: `the backup ${future.id} is dated in the future` });
  if (stored.isLocal)
    problems.push({
      kind: 'unchecked',
      message: "the repository has the controller's own address, so it may be lost with it",
    });
  if (stored.listError) problems.push({ kind: 'stale', message: `the list may be out of date: ${stored.listError}` });
  if (stored.retentionError)
    problems.push({ kind: 'retention', message: `old backups were not deleted: ${stored.retentionError}` });
  return problems;
}

const rowsOf = (site: string, stored: Status['stored']): readonly BackupRow[] =>
  (stored?.backups ?? []).map(({ id, at, bytes }) => ({
    ...{ site, use: CONTROLLER_USE, id, state: 'complete', storage: 'repository', started: at, scheduled: true },
    ...{ members: [], bytes, sentBytes: bytes, drilled: null, held: null, error: null },
  }));

async function unprotectedSites(database: Database): Promise<BackupList['uses']> {
  const sites = await sitesWithUnprotectedKeys(database);
  const applied = sites.size === 0 ? [] : (await sitesOnHosts(database)).filter((site) => sites.has(site));
  return applied.map((site) => ({
    ...{ site, use: CONTROLLER_USE, configured: false, location: null, schedule: null, listed: null },
    problems: [{ kind: 'missing', message: unprotectedKeys(site) }],
  }));
}

/** Lists the controller's own backups like a use's, from its last listing of each repository. */
export async function listControllerBackups(database: Database, now: number): Promise<BackupList> {
  const records = await controllerBackups.list(database);
  if (records.length === 0) return { backups: [], uses: await unprotectedSites(database) };
  const list: BackupList = { backups: [], uses: [] };
  for (const { name: site, approved, awaitsAdmin } of records) {
    const location = approved
      ? repositoryLocation(subRepository(approved.settings.repository, archivePath(site)))
      : null;
    const { stored: last, ...status }: Status = (await controllerBackupStatus.get(database, site)) ?? {};
    const stored = last?.location === location ? last : undefined;
    const problems = approved ? findProblems(approved, { ...status, ...(stored && { stored }) }, now) : [];
    list.backups.push(...rowsOf(site, stored));
    list.uses.push({
      ...{ site, use: CONTROLLER_USE, configured: true, location, schedule: approved?.settings.schedule || null },
      listed: stored ? { by: 'controller', at: stored.listed } : null,
      problems: [...problems, ...(awaitsAdmin ? [AWAITS_ADMIN] : [])],
    });
  }
  return list;
}
