import { type RunEventOf, recipeHolder } from '@rolecall/protocol';
import type { Database } from '../../store/core/database.ts';
import { heldLocks } from '../../store/runs/locks.ts';
import type { PreparedUse } from '../prepared.ts';

/** Warns before an apply starts a half-restored cluster. It is not refused, because it may fix what stopped the restore. */
export async function unfinishedRestoreNotes(
  database: Database,
  site: string,
  uses: readonly PreparedUse[],
): Promise<readonly RunEventOf<'noted'>[]> {
  const locks = (await heldLocks(database)).filter((lock) => lock.site === site && lock.kept && !lock.open);
  return uses.flatMap(({ use }): RunEventOf<'noted'>[] => {
    const lock = locks.find(({ holder }) => holder === recipeHolder({ use, recipe: 'restore', host: null }));
    if (lock === undefined) return [];
    const note = `warning: its restore from run ${lock.run} is unfinished, so an apply may start members with different or partial data. To finish it, run that command again`;
    return [{ event: 'noted', about: use, note }];
  });
}
