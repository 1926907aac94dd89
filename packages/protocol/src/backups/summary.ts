import type { BackupList, BackupRow, BackupStatus } from '../api/backups.ts';

export interface BackupSummary extends BackupStatus {
  readonly backups: readonly BackupRow[];
  /** The newest complete backup that would survive the loss of the use's hosts. */
  readonly newest: BackupRow | undefined;
  /** When any of the backups last passed a drill. */
  readonly drilled: number | null;
  /** Whether backups may be missing from the list. */
  readonly isUncertain: boolean;
}

export const summariseBackups = (list: BackupList): readonly BackupSummary[] =>
  list.uses.map((status) => {
    const backups = list.backups.filter(({ site, use }) => site === status.site && use === status.use);
    return {
      ...status,
      backups,
      newest: backups.find(({ state, storage }) => state === 'complete' && storage !== 'host'),
      drilled: backups.reduce((last, { drilled }) => Math.max(last, drilled ?? 0), 0) || null,
      isUncertain: status.problems.some(({ kind }) => kind === 'unknown' || kind === 'stale'),
    };
  });
