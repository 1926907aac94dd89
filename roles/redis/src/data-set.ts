import type { DataSet } from '@rolecall/roles';
import { type Engine, renamer } from './engines.ts';
import { MEMBER_DATA, MEMBER_START } from './paths.ts';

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
