import type { BackupProblem, BackupStatus } from '@rolecall/protocol/api/backups';
import { isScheduledBackup } from '@rolecall/protocol/backups/record';
import { commit } from '../../store/core/commit.ts';
import { positions } from '../../store/records.ts';
import type { WorkflowDeps } from '../deps.ts';

/** A problem disappears while its host is offline, and must not be announced again when that returns. */
const MAX_REMEMBERED = 500;

const idOf = ({ kind, backup, host, at }: BackupProblem): string => [kind, backup, host, at].join();

/** A backup that the controller ran already has the notice `run-failed`. An unknown setting could hide a late one. */
const needsNotice = ({ kind, backup, at }: BackupProblem): boolean =>
  (kind === 'unknown' && at !== undefined) ||
  kind === 'late' ||
  (kind === 'failed' && (backup === undefined || isScheduledBackup(backup)));

/** Queues one notice for each late or failed backup. */
export async function announceProblems(
  { database, outbox }: Pick<WorkflowDeps, 'database' | 'outbox'>,
  { site, use, problems }: Pick<BackupStatus, 'site' | 'use' | 'problems'>,
): Promise<void> {
  const name = `backups/${site}/${use}`;
  const { seen = [] } = (await positions.get(database, name)) ?? {};
  const current = problems.filter(needsNotice);
  const news = current.filter((problem) => !seen.includes(idOf(problem)));
  if (news.length === 0) return;
  const writes = news.flatMap(({ kind, message, backup, host }) => {
    if (kind !== 'failed') return outbox.writesFor({ event: 'backup-late', site, use, why: message });
    const unnamed = host === undefined ? 'the last backup' : `a local copy on ${host}`;
    // A host's error may quote its files.
    const why = `${backup ? `the backup ${backup}` : unnamed} failed (see controller backups ${use})`;
    return outbox.writesFor({ event: 'backup-failed', site, use, why });
  });
  const remembered = [...new Set([...current.map(idOf), ...seen.slice(0, MAX_REMEMBERED)])];
  await commit(database, positions.put({ name, at: Date.now(), seen: remembered }), ...writes);
}
