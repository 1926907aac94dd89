import type { BackupSource, DataSet, Host, LocalCopies } from '@rolecall/roles';
import { type Engine, renamer } from './engines.ts';
import { DATA_MS, HOUR_MS, task } from './member.ts';
import type { Params } from './params.ts';
import { BACKUPS, MEMBER_BACKUP, MEMBER_DATA, MEMBER_START } from './paths.ts';

/**
 * Describes a member's data. One path covers it: Redis renames files from there into the append-only directory, so both
 * are on the same volume.
 */
export function dataSet(engine: Engine, members: number): DataSet {
  const start = renamer(engine)(MEMBER_START);
  const data = renamer(engine)(MEMBER_DATA);
  return {
    name: engine,
    unit: `${engine}-server.service`,
    paths: { printedBy: [start, 'directory'] },
    hasData: [start, 'has-data'],
    isMember: [start, 'is-member'],
    rejoin: [start, 'rejoin'],
    identify: [data, 'identity'],
    position: [data, 'position'],
    count: [data, 'count'],
    advice:
      members > 1
        ? 'Start the members that have the data, for example with an apply that uses --limit to skip this host. This member rejoins automatically once one of them is primary. If none has the data, destroy the cluster and restore a backup.'
        : 'Mount its data disk again, or destroy it and restore a backup.',
  };
}

export const localCopies = (engine: Engine, { calendar, keep }: Params['backups']): LocalCopies => ({
  timers: { [`${engine}-backup`]: { argv: task(engine, 'backup'), calendar, spreadMs: HOUR_MS, timeoutMs: DATA_MS } },
  directory: renamer(engine)(BACKUPS),
  pattern: `${engine}-*.rdb`,
  keep,
});

export const primaryFirst = (members: readonly Host[], primary: string): readonly Host[] =>
  members.toSorted((a, b) => Number(b.address === primary) - Number(a.address === primary));

/** Any member may take a backup, because the script refuses to copy stale data. */
export const backupSource = (engine: Engine, members: readonly Host[], primary: string): BackupSource => ({
  dump: [renamer(engine)(MEMBER_BACKUP), '--stream'],
  writesManifest: true,
  from: 'one',
  prefer: primaryFirst(members, primary).map(({ name }) => name),
});
