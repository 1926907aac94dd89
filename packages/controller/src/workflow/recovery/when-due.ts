import { lastDue, parseBackupSchedule } from '@rolecall/protocol/backups/schedule';
import { repeat } from '../../repeat.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { writeOnlySince } from '../../store/access/secrets.ts';
import {
  type ApprovedBackup,
  type Contents,
  type ControllerBackupStatus,
  controllerBackupStatus,
  controllerBackups,
  currentContents,
} from '../../store/controller-backups.ts';
import { commit } from '../../store/core/commit.ts';
import { recordBackup } from '../../store/last-backup.ts';
import { type BackupDeps, relist, storeBackup } from './store-backup.ts';

const POLL_MS = 2_000;
const MIN_PAUSE_MS = 1_000;
const RELIST_MS = 5 * 60_000;
const RETRY_MS = 5 * 60_000;
const WRITE_ONLY = "secrets are write-only: apply the site on the controller's machine to allow its backups";

export function isDue(
  last: ControllerBackupStatus['attempt'],
  schedule: string | false,
  contents: Contents,
  now: number,
): boolean {
  // The second case is a clock that was set back.
  if (last === undefined || now < last.ended) return true;
  const idleMs = now - last.ended;
  if (idleMs < MIN_PAUSE_MS) return false;
  if (last.contents.keys !== contents.keys) return true;
  // Each backup is a full one, so a busy controller spends at most a quarter of its time on them.
  if (idleMs < 3 * (last.ended - last.started)) return false;
  if (last.contents.rest !== contents.rest || (last.error !== undefined && idleMs >= RETRY_MS)) return true;
  const times = parseBackupSchedule(schedule || '');
  return times !== undefined && lastDue(times, now) > last.started;
}

async function backUpIfDue(deps: BackupDeps, name: string, approved: ApprovedBackup, signal: AbortSignal) {
  const { database, secrets, log } = deps;
  const { settings, since, byOwner } = approved;
  const status = (await controllerBackupStatus.get(database, name)) ?? { name };
  const started = Date.now();
  const contents = await currentContents(database, since);
  if (!isDue(status.attempt, settings.schedule, contents, started)) return;
  try {
    if (!byOwner && (await writeOnlySince(database)) !== undefined) throw new Error(WRITE_ONLY);
    const stored = await storeBackup(deps, approved, status, signal);
    await commit(
      database,
      controllerBackupStatus.put({ name, stored, attempt: { started, ended: Date.now(), contents } }),
      recordBackup(started),
      recordAuditEntry({ operator: 'schedule', verb: 'data.backup.stored', subject: `in ${stored.location}` }),
    );
  } catch (cause) {
    signal.throwIfAborted();
    const error = secrets.hide((cause as Error).message).slice(0, 1_000);
    log.error({ site: name, error }, 'the backup of the controller failed');
    const attempt = { started, ended: Date.now(), contents, error };
    const current = await controllerBackupStatus.get(database, name);
    await commit(database, controllerBackupStatus.put({ ...current, name, attempt }));
  }
}

async function updateList(deps: BackupDeps, name: string, { settings }: ApprovedBackup): Promise<void> {
  const { stored, ...status }: ControllerBackupStatus = (await controllerBackupStatus.get(deps.database, name)) ?? {
    name,
  };
  if (stored !== undefined)
    await commit(deps.database, controllerBackupStatus.put(await relist(deps, settings, { ...status, stored })));
}

/**
 * Backs up the controller on each site's schedule, and after its secrets or deployments have changed. Unlike other
 * background work, it does not wait for hosts to connect. Returns a function that stops it.
 */
export function startControllerBackups(deps: BackupDeps): () => Promise<void> {
  let nextListing = 0;
  const tick = async (signal: AbortSignal): Promise<void> => {
    const lists = performance.now() >= nextListing;
    if (lists) nextListing = performance.now() + RELIST_MS;
    for (const { name, approved } of await controllerBackups.list(deps.database)) {
      if (approved === undefined || approved.paused) continue;
      if (lists) await updateList(deps, name, approved);
      await backUpIfDue(deps, name, approved, signal);
    }
  };
  const onError = (err: unknown) => deps.log.error({ err }, 'could not record a backup of the controller');
  return (deps.seams?.repeat ?? repeat)(POLL_MS, tick, onError);
}
