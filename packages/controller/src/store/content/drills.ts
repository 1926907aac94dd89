import type { ArtifactRow, RunId, UseName } from '@rolecall/protocol';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { isIn, overwrite } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';

/** A successful restore drill. */
interface Drill {
  readonly site: string;
  readonly use: UseName;
  /** The restored backup: its checksum if the controller stores it, otherwise the value passed to the role. */
  readonly backup: string;
  readonly run: RunId;
  /** Epoch milliseconds. */
  readonly at: number;
  /** The counts found in the restored data. */
  readonly found: string;
}

/** Records a drill. Only the latest one per backup is kept. */
export const recordDrill = defineStatement(({ query }: Transaction, { site, use, backup, run, at, found }: Drill) =>
  query
    .insertInto('drill')
    .values({ site, use, backup, run, at, found })
    .onConflict(overwrite(['backup', 'site', 'use'], ['run', 'at', 'found'])),
);

const drillRows = defineLookup(
  (reader, backups) =>
    reader.query
      .selectFrom('drill')
      .selectAll()
      .where(isIn(reader, 'backup', backups))
      .orderBy('at', 'desc'),
  ({ backup }) => backup,
);

/** Returns the latest drill that restored this backup, or null if there is none. */
export const lastDrillOf = async (reader: Reader, backup: string): Promise<ArtifactRow['drilled']> =>
  (await drillRows(reader, backup)).map(({ backup: _, ...drill }) => drill)[0] ?? null;

/** Returns when each backup of a use last passed a drill. */
export async function drillsOfUse({ query }: Reader, site: string, use: UseName): Promise<ReadonlyMap<string, number>> {
  const rows = await query.selectFrom('drill').selectAll().where('site', '=', site).where('use', '=', use).execute();
  return new Map(rows.map(({ backup, at }) => [backup, at]));
}
