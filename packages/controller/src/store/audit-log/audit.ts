import { nextTurn } from '../../time-slicing.ts';
import {
  type AuditEntry,
  type AuditFilter,
  type AuditRow,
  auditEntriesAfter,
  auditEntriesBetween,
  CHAIN_START,
  chainHash,
  latestAuditEntries,
  recordAuditEntry,
} from '../access/audit.ts';
import { commit } from '../core/commit.ts';
import type { Database } from '../core/database.ts';

/** Result of verifying the audit chain. */
export interface Verified {
  /** Number of valid rows, counted from the first. */
  readonly rows: number;
  /** Hash of the last valid row. */
  readonly head: string;
  readonly broken: { readonly seq: number; readonly why: string } | null;
}

/** Number of rows to verify per event-loop turn. */
const VERIFY_BATCH_SIZE = 1_000;
/** Number of rows to search per event-loop turn. Larger, because only matching rows are loaded. */
const SEARCH_BATCH_SIZE = 20_000;

/** The append-only audit log. Each row's hash covers the previous row, so no single row can be changed undetected. */
export class Audit {
  readonly #database: Database;

  constructor(database: Database) {
    this.#database = database;
  }

  /** Records a standalone entry. For an action that changes the store, add `recordAuditEntry` to the same commit instead. */
  async record(entry: AuditEntry): Promise<void> {
    await commit(this.#database, recordAuditEntry(entry));
  }

  /** Returns the latest entries, newest first. */
  async list(limit: number): Promise<AuditRow[]> {
    return latestAuditEntries(this.#database, limit);
  }

  /**
   * Returns matching entries with a sequence number below `before`, newest first. Yields to the event loop between
   * batches.
   */
  async find(
    limit: number,
    { before, ...filter }: AuditFilter & { readonly before?: number | undefined },
  ): Promise<AuditRow[]> {
    const rows: AuditRow[] = [];
    const [last] = await latestAuditEntries(this.#database, 1);
    let end = Math.min(before ?? Number.MAX_SAFE_INTEGER, (last?.seq ?? 0) + 1);
    while (end > 1 && rows.length < limit) {
      const range = { after: Math.max(0, end - 1 - SEARCH_BATCH_SIZE), before: end };
      rows.push(...(await auditEntriesBetween(this.#database, range, filter, limit - rows.length)));
      end = range.after + 1;
      if (end > 1) await nextTurn();
    }
    return rows;
  }

  /**
   * Verifies the whole chain, yielding to the event loop between batches. `known` is a row hash that was recorded
   * elsewhere. Anyone with write access to the store can rebuild a valid chain, but not one that contains this hash.
   */
  async verify(known?: string): Promise<Verified> {
    let last: Pick<AuditRow, 'seq' | 'hash'> = { seq: 0, hash: CHAIN_START };
    let isKnownHashMissing = known !== undefined;
    for (;;) {
      const rows = await auditEntriesAfter(this.#database, last.seq, VERIFY_BATCH_SIZE);
      for (const row of rows) {
        const why = breakBetween(last, row);
        if (why !== undefined) return { rows: last.seq, head: last.hash, broken: { seq: row.seq, why } };
        if (row.hash === known) isKnownHashMissing = false;
        last = row;
      }
      if (rows.length < VERIFY_BATCH_SIZE) break;
      await nextTurn();
    }
    const broken = isKnownHashMissing
      ? { seq: last.seq, why: 'no row has the expected hash: the log was rewritten or truncated' }
      : null;
    return { rows: last.seq, head: last.hash, broken };
  }
}

/** Returns the reason why `row` is not a valid successor of `last`, or undefined if it is. */
function breakBetween(last: Pick<AuditRow, 'seq' | 'hash'>, row: AuditRow): string | undefined {
  const next = last.seq + 1;
  if (row.seq !== next)
    return row.seq === next + 1 ? `row ${next} is missing` : `rows ${next} to ${row.seq - 1} are missing`;
  if (row.hash !== chainHash(last.hash, row)) return 'the row was modified or moved';
  return undefined;
}
