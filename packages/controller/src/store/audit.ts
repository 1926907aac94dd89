import { createHash } from 'node:crypto';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** An audit entry: an action that was performed or denied. */
export interface Deed {
  /** An operator's name, or `host NAME` for an action by a host. */
  readonly operator: string;
  readonly verb: string;
  /** The target of the action. Never contains a secret's value. */
  readonly subject: string;
}

export interface AuditRow extends Deed {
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

export const recordDeed = defineWrite((database: Database, entry: Deed): void => {
  const [last] = latestAuditEntries(database, 1);
  const row = {
    seq: (last?.seq ?? 0) + 1,
    at: Date.now(),
    ...{ operator: entry.operator, verb: entry.verb, subject: entry.subject.slice(0, MAX_SUBJECT) },
  };
  database.run(
    'INSERT INTO audit (seq, at, operator, verb, subject, hash) VALUES (?, ?, ?, ?, ?, ?)',
    ...[row.seq, row.at, row.operator, row.verb, row.subject, chainHash(last?.hash ?? CHAIN_START, row)],
  );
});

/** Returns the latest entries, newest first. */
export const latestAuditEntries = (database: Database, limit: number): AuditRow[] =>
  database.all<AuditRow>('SELECT * FROM audit ORDER BY seq DESC LIMIT ?', limit);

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
export const auditEntriesBetween = (
  database: Database,
  { after, before }: { readonly after: number; readonly before: number },
  { operator = '', verb = '', subject = '', since = 0, until = Number.MAX_SAFE_INTEGER }: AuditFilter,
  limit: number,
): readonly AuditRow[] =>
  database.all<AuditRow>(
    `SELECT * FROM audit WHERE seq > ? AND seq < ? AND at >= ? AND at <= ? AND (? = '' OR operator = ?)
     AND (? = '' OR verb = ? OR (? LIKE '%.' AND substr(verb, 1, length(?)) = ?))
     AND (? = '' OR instr(lower(subject), lower(?)) > 0) ORDER BY seq DESC LIMIT ?`,
    ...[after, before, since, until, operator, operator, verb, verb, verb, verb, verb, subject, subject, limit],
  );

/** Returns the entries after a sequence number, oldest first. */
export const auditEntriesAfter = (database: Database, seq: number, limit: number): readonly AuditRow[] =>
  database.all<AuditRow>('SELECT * FROM audit WHERE seq > ? ORDER BY seq LIMIT ?', seq, limit);
