import type { ArtifactRow } from '@rolecall/protocol';
import { KEPT_FOR_COMPARISON } from '@rolecall/protocol/backups/holds';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import { someAsync } from '../async-arrays.ts';
import { uploadingHost } from '../auth/operators/backups.ts';
import { heldBackups } from '../content/artifacts/held-backups.ts';
import type { Services } from '../contract/services.ts';
import { realSiteName } from '../drill-site.ts';
import { hasApplied } from '../store/applied/applied.ts';
import { sitesOnHosts } from '../store/applied/applied-state.ts';
import { backupTickets, lastBackupRuns } from '../store/runs/recipe-runs.ts';
import { createdOf, findRun } from '../store/runs/runs.ts';
import type { Listing, Subject } from './records.ts';
import { EMPTY_ROW, type Row } from './repository-rows.ts';

/** The files that one recipe has uploaded to the controller. */
export interface DiskBackup {
  readonly row: Row;
  readonly files: readonly ArtifactRow[];
  /** It is known to be from `controller backup` for this use, and no hold needs it. */
  readonly mayExpire: boolean;
}

/** Returns the file that a role expects as `--from`: the seal of several files, or the only one with data. */
function mainFile(use: string, files: readonly ArtifactRow[]): ArtifactRow | undefined {
  const data = files.filter(({ name }) => !name.endsWith('.manifest'));
  return data.length === 1 ? data[0] : data.find(({ name }) => name === `${use}.backup`);
}

function rowOf(use: string, id: string, files: readonly ArtifactRow[]): Row {
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  const hasData = files.some(({ name }) => !name.endsWith('.manifest'));
  const isFinished = !files.some(({ incomplete }) => incomplete);
  return {
    ...{ ...EMPTY_ROW, id, storage: 'controller', bytes, sentBytes: bytes, artifact: mainFile(use, files)?.sha256 },
    state: isFinished ? (hasData ? 'complete' : 'deleting') : 'failed',
    started: Math.max(...files.map(({ added }) => added)),
    members: [...new Set(files.flatMap((file) => uploadingHost(file) ?? []))].sort(),
    drilled: Math.max(...files.map(({ drilled }) => drilled?.at ?? 0)) || null,
    error: isFinished ? null : 'its run has not succeeded',
  };
}

/** Returns a use's backups on the controller's disk, newest first. */
export async function diskBackups(
  { database, blobs }: Pick<Services, 'database' | 'blobs'>,
  { site, use, hosts }: Subject,
  artifacts: readonly ArtifactRow[],
): Promise<readonly DiskBackup[]> {
  const uploads = artifacts.filter(
    (file) => file.version !== null && file.name.startsWith(`${use}.`) && uploadingHost(file),
  );
  if (uploads.length === 0) return [];
  const isShared = await someAsync(
    await sitesOnHosts(database),
    async (other) => realSiteName(other) !== site && hasApplied(database, other, use),
  );
  const backups: DiskBackup[] = [];
  for (const [id, files] of Map.groupBy(uploads, ({ version }) => version ?? '')) {
    const ticket = await backupTickets.get(database, id);
    const row = { ...rowOf(use, id, files), scheduled: ticket?.scheduled ?? false };
    // Earlier releases and other recipes do not record the site.
    const isOwn = ticket ? ticket.site === site : !isShared || hosts.some((host) => row.members.includes(host));
    if (isOwn) backups.push({ row, files, mayExpire: ticket?.use === use });
  }
  const holds = await heldBackups(
    backups.flatMap(({ files }) => files),
    blobs,
  );
  return backups
    .map((backup) => {
      const [reason] = backup.files.flatMap(({ sha256 }) => holds.get(sha256) ?? []);
      if (reason === undefined) return backup;
      return {
        ...backup,
        mayExpire: false,
        row: { ...backup.row, held: reason === KEPT_FOR_COMPARISON ? null : reason },
      };
    })
    .sort((a, b) => b.row.started - a.row.started);
}

/** Adds the last `controller backup`, which may not have stored anything that the controller can see. */
export async function withLastRun(
  { database }: Services,
  subject: Subject,
  rows: readonly Row[],
  former: readonly Listing[],
): Promise<readonly Row[]> {
  const last = (await lastBackupRuns(database)).find(
    ({ site, use, kind }) => site === subject.site && use === subject.use && kind === 'backup',
  );
  const run = last && (await findRun(database, last.run));
  if (run === undefined) return rows;
  const { intent, cause } = (await createdOf(database, run.run)) ?? {};
  if (intent?.is !== 'recipe' || intent.ticket === null) return rows;
  const known = rows.find(({ id }) => id === intent.ticket);
  if (known === undefined && former.some(({ parts }) => parts.some(({ id }) => id === intent.ticket))) return rows;
  if (known?.storage === 'repository' && (known.state !== 'running' || run.finished === null)) return rows;
  const attempt = { ...EMPTY_ROW, id: intent.ticket, started: run.started, scheduled: cause === 'schedule' };
  const isToRepository = subject.settings?.repository && (intent.given.to ?? 'repository') === 'repository';
  if (isOkOrChanged(run.outcome))
    return known || isToRepository ? rows : [...rows, { ...attempt, state: 'complete', storage: 'external' }];
  const row: Row = {
    ...attempt,
    storage: isToRepository ? 'repository' : 'controller',
    ...known,
    state: run.finished === null ? 'running' : 'failed',
    error: run.finished === null ? null : `see controller runs show ${run.run}`,
  };
  return [...rows.filter((other) => other !== known), row];
}
