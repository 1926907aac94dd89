import { sql } from 'kysely';
import { greatest, inChunks, isIn } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import type { Tables } from '../tables/tables.ts';

/** Retention period and fleet-wide size limit. The oldest changes are evicted first. */
const KEEP_MS = 90 * 86_400_000;
const MAX_BYTES = 2 * 1024 ** 3;
/** Per-host size limit, so that a noisy host only evicts its own history. */
const MAX_HOST_BYTES = 128 * 1024 ** 2;

/** Measured size of a `host_difference` row in bytes, including indexes. */
export const HOST_BYTES = 80;

/** Maximum number of rows deleted per call, to avoid blocking hosts for long. */
const MAX_DROPPED_ROWS = 5_000;
const ROWS_PER_STEP = 250;

export interface Bounds {
  readonly keepMs: number;
  readonly maxBytes: number;
  readonly maxHostBytes: number;
}

export const BOUNDS: Bounds = { keepMs: KEEP_MS, maxBytes: MAX_BYTES, maxHostBytes: MAX_HOST_BYTES };

type Share = Tables['host_history'];

/** Adds to each host's byte count, advances the start of its complete history, and returns the new totals. */
export const adjustShares = (transaction: Transaction, shares: readonly Share[]): Promise<Share[]> =>
  inChunks(shares, (rows) =>
    transaction.query
      .insertInto('host_history')
      .values(rows)
      .onConflict((conflict) =>
        conflict.column('host').doUpdateSet({
          bytes: sql`host_history.bytes + excluded.bytes`,
          whole_since: greatest(transaction, 'host_history.whole_since', 'excluded.whole_since'),
        }),
      )
      .returningAll(),
  );

/** Deletes expired changes, then the oldest ones while the history is over its size limit. */
export async function trimHistory(transaction: Transaction, { keepMs, maxBytes }: Bounds = BOUNDS): Promise<void> {
  const { query } = transaction;
  const cutoff = Date.now() - keepMs;
  for (let dropped = 0; dropped < MAX_DROPPED_ROWS;) {
    let { bytes } = await query.selectFrom('fact_history').select('bytes').executeTakeFirstOrThrow();
    // Usually there is nothing to delete, which the oldest row is enough to show.
    const oldest = await query
      .selectFrom('host_difference')
      .innerJoin('fact_difference', 'fact_difference.id', 'difference')
      .selectAll('host_difference')
      .select('fact_difference.bytes as shared')
      .orderBy('host_difference.id')
      .limit(dropped === 0 ? 1 : ROWS_PER_STEP)
      .execute();
    const evicted: HostRow[] = [];
    const counted = new Set<number>();
    for (const row of oldest) {
      if (row.at >= cutoff && bytes <= maxBytes) break;
      evicted.push(row);
      // Assume that the diff is freed too. If another host still uses it, the next round deletes more.
      bytes -= HOST_BYTES + (counted.has(row.difference) ? 0 : row.shared);
      counted.add(row.difference);
    }
    if (evicted.length === 0) return;
    await drop(transaction, evicted, 'fleet');
    dropped += evicted.length;
  }
}

/** Deletes a host's oldest changes to free `excess` bytes of its share. */
export async function trimHostHistory(transaction: Transaction, host: string, excess: number): Promise<void> {
  const oldest = await transaction.query
    .selectFrom('host_difference')
    .selectAll()
    .where('host', '=', host)
    .orderBy('at')
    .orderBy('id')
    .limit(Math.min(MAX_DROPPED_ROWS, Math.ceil(excess / HOST_BYTES)))
    .execute();
  const evicted: HostRow[] = [];
  let freed = 0;
  for (const row of oldest) {
    if (freed >= excess) break;
    evicted.push(row);
    freed += row.bytes;
  }
  await drop(transaction, evicted, 'host');
}

interface HostRow {
  readonly id: number;
  readonly host: string;
  readonly at: number;
  readonly difference: number;
  readonly bytes: number;
}

const totalBytes = (rows: readonly { readonly bytes: number }[]): number =>
  rows.reduce((sum, { bytes }) => sum + bytes, 0);

/** Deletes rows, along with the diffs that no other row references. `scope` says whose history becomes incomplete. */
async function drop(transaction: Transaction, rows: readonly HostRow[], scope: 'host' | 'fleet'): Promise<void> {
  const { query } = transaction;
  const [ids, differences] = [rows.map(({ id }) => id), rows.map(({ difference }) => difference)];
  const newest = Math.max(0, ...rows.map(({ at }) => at));
  await query
    .deleteFrom('host_difference')
    .where(isIn(transaction, 'id', ids))
    .execute();
  await adjustShares(
    transaction,
    [...Map.groupBy(rows, ({ host }) => host)].map(([host, own]) => ({
      host,
      bytes: -totalBytes(own),
      whole_since: scope === 'host' ? newest : 0,
    })),
  );
  const unused = await query
    .deleteFrom('fact_difference')
    .where(isIn(transaction, 'id', differences))
    .where(({ not, exists, selectFrom }) =>
      not(exists(selectFrom('host_difference').select('host').whereRef('difference', '=', 'fact_difference.id'))),
    )
    .returning('bytes')
    .execute();
  await query
    .updateTable('fact_history')
    .set((eb) => ({
      bytes: eb('bytes', '-', rows.length * HOST_BYTES + totalBytes(unused)),
      whole_since: greatest(transaction, 'whole_since', eb.val(scope === 'fleet' ? newest : 0)),
    }))
    .execute();
}
