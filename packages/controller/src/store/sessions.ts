import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** A browser session. Times are in epoch milliseconds. */
export interface StoredSession {
  /** The id shown to admins. It is a prefix of the hash and can't be used to sign in. */
  readonly id: string;
  readonly operator: string;
  /** Groups from the identity provider, or null if the user signed in with a token. */
  readonly groups: readonly string[] | null;
  readonly address: string | null;
  readonly created: number;
  readonly used: number;
}

type SessionRow = Omit<StoredSession, 'groups'> & { readonly groups: string | null };

const ID = 'substr(hash, 1, 16)';
const COLUMNS = `${ID} AS id, operator, groups, address, created, used`;

const asSession = (row: SessionRow): StoredSession => ({
  ...row,
  groups: row.groups === null ? null : (JSON.parse(row.groups) as string[]),
});

export const addSession = defineWrite(
  (
    database: Database,
    hash: string,
    { operator, groups, address }: Pick<StoredSession, 'operator' | 'groups' | 'address'>,
    now: number,
  ): number =>
    database.run(
      'INSERT INTO session (hash, operator, groups, address, created, used) VALUES (?, ?, ?, ?, ?, ?)',
      hash,
      operator,
      groups === null ? null : JSON.stringify(groups),
      address,
      now,
      now,
    ),
);

export function sessionOf(database: Database, hash: string): StoredSession | undefined {
  const row = database.get<SessionRow>(`SELECT ${COLUMNS} FROM session WHERE hash = ?`, hash);
  return row === undefined ? undefined : asSession(row);
}

/** Returns the sessions, most recently used first. */
export const listSessions = (database: Database): readonly StoredSession[] =>
  database.all<SessionRow>(`SELECT ${COLUMNS} FROM session ORDER BY used DESC LIMIT 1000`).map(asSession);

/** Updates the session's last-used time at most once a minute, to avoid a write on every call. */
export const touchSession = defineWrite((database: Database, hash: string, now: number): number =>
  database.run('UPDATE session SET used = ? WHERE hash = ? AND used < ?', now, hash, now - 60_000),
);

/** Returns false if the session doesn't exist. */
export const dropSession = defineWrite(
  (database: Database, id: string): boolean => database.run(`DELETE FROM session WHERE ${ID} = ?`, id) > 0,
);

/** Deletes the sessions last used before `used` or created before `created`. */
export const dropSessionsBefore = defineWrite((database: Database, used: number, created: number): number =>
  database.run('DELETE FROM session WHERE used < ? OR created < ?', used, created),
);
