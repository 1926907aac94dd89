import { createHash } from 'node:crypto';
import { roundDown, roundUp } from '../core/column-values.ts';
import type { Reader } from '../core/reader.ts';
import { containsIgnoringCase, inChunks, startsWith } from '../core/sql.ts';
import { defineBulkWrite } from '../core/write.ts';

/** An audit entry: an action that was performed or denied. */
export interface AuditEntry {
  /** An operator's name, or `host NAME` for an action by a host. */
  readonly operator: string;
  readonly verb: string;
  /** The target of the action. Never contains a secret's value. */
  readonly subject: string;
}

export interface AuditRow extends AuditEntry {
  readonly seq: number;
  readonly at: number;
  readonly hash: string;
}

/** The previous hash used for the first row. */
export const CHAIN_START = '0'.repeat(64);
/** Longer subjects are truncated. */
const MAX_SUBJECT = 4_096;

/** Each row's hash covers the previous row's, so that no row can be changed undetected on its own. */
export const chainHash = (previous: string, row: Omit<AuditRow, 'hash'>): string =>
  createHash('sha256')
    .update(JSON.stringify([previous, row.seq, row.at, row.operator, row.verb, row.subject]))
    .digest('hex');

export const recordAuditEntry = defineBulkWrite(
  { key: (_entry: AuditEntry) => 'audit', repeats: true },
  async (transaction, calls) => {
    let [last] = await latestAuditEntries(transaction, 1);
    const rows: AuditRow[] = [];
    for (const [{ operator, verb, subject }] of calls) {
      // Neither database can store half of a surrogate pair, and the hash must cover what is stored.
      const row = {
        seq: (last?.seq ?? 0) + 1,
        at: Date.now(),
        operator: operator.toWellFormed(),
        verb,
        subject: subject.slice(0, MAX_SUBJECT).toWellFormed(),
      };
      last = { ...row, hash: chainHash(last?.hash ?? CHAIN_START, row) };
      rows.push(last);
    }
    await inChunks(rows, (chunk) => transaction.query.insertInto('audit').values(chunk));
  },
);

/** Returns the latest entries, newest first. */
export const latestAuditEntries = ({ query }: Reader, limit: number): Promise<AuditRow[]> =>
  query.selectFrom('audit').selectAll().orderBy('seq', 'desc').limit(limit).execute();

/** Filters for audit entries, all optional. Times are in milliseconds since the epoch. */
export interface AuditFilter {
  readonly operator?: string | undefined;
  /** An action, or a prefix ending in a dot, such as `runs.`. */
  readonly verb?: string | undefined;
  /** A case-insensitive substring of the subject. */
  readonly subject?: string | undefined;
  readonly since?: number | undefined;
  readonly until?: number | undefined;
}

/** Returns the matching entries between two sequence numbers, newest first. */
export function auditEntriesBetween(
  reader: Reader,
  { after, before }: { readonly after: number; readonly before: number },
  { operator, verb, subject, since = 0, until = Number.MAX_SAFE_INTEGER }: AuditFilter,
  limit: number,
): Promise<readonly AuditRow[]> {
  let select = reader.query
    .selectFrom('audit')
    .selectAll()
    .where('seq', '>', roundDown(after))
    .where('seq', '<', roundUp(before))
    .where('at', '>=', roundUp(since))
    .where('at', '<=', roundDown(until));
  if (operator) select = select.where('operator', '=', operator);
  if (verb) select = verb.endsWith('.') ? select.where(startsWith('verb', verb)) : select.where('verb', '=', verb);
  if (subject) select = select.where(containsIgnoringCase(reader, 'subject', subject));
  return select.orderBy('seq', 'desc').limit(limit).execute();
}

/** Returns the entries after a sequence number, oldest first. */
export const auditEntriesAfter = ({ query }: Reader, seq: number, limit: number): Promise<readonly AuditRow[]> =>
  query.selectFrom('audit').selectAll().where('seq', '>', seq).orderBy('seq').limit(limit).execute();
