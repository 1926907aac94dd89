import { sql } from 'kysely';
import { roundUp } from '../core/column-values.ts';
import type { Reader } from '../core/reader.ts';
import { defineConditional, defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';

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

const ID = sql<string>`substr(hash, 1, 16)`;

const asSession = (row: SessionRow): StoredSession => ({
  ...row,
  groups: row.groups === null ? null : (JSON.parse(row.groups) as string[]),
});

export const addSession = defineStatement(
  (
    { query }: Transaction,
    hash: string,
    { operator, groups, address }: Pick<StoredSession, 'operator' | 'groups' | 'address'>,
    now: number,
  ) =>
    query
      .insertInto('session')
      .values({ hash, operator, groups: groups && JSON.stringify(groups), address, created: now, used: now }),
);

const selectSessions = ({ query }: Reader) =>
  query.selectFrom('session').select([ID.as('id'), 'operator', 'groups', 'address', 'created', 'used']);

export async function sessionOf(reader: Reader, hash: string): Promise<StoredSession | undefined> {
  const row = await selectSessions(reader).where('hash', '=', hash).executeTakeFirst();
  return row && asSession(row);
}

/** Returns the sessions, most recently used first. */
export const listSessions = async (reader: Reader): Promise<readonly StoredSession[]> =>
  (await selectSessions(reader).orderBy('used', 'desc').orderBy('hash').limit(1_000).execute()).map(asSession);

/** Updates the session's last-used time at most once a minute, to avoid a write on every call. */
export const touchSession = defineStatement(({ query }: Transaction, hash: string, now: number) =>
  query
    .updateTable('session')
    .set({ used: now })
    .where('hash', '=', hash)
    .where('used', '<', now - 60_000),
);

/** Returns false if the session doesn't exist. */
export const dropSession = defineConditional(({ query }: Transaction, id: string) =>
  query.deleteFrom('session').where(ID, '=', id),
);

/** Deletes the sessions last used before `used` or created before `created`. */
export const dropSessionsBefore = defineStatement(({ query }: Transaction, used: number, created: number) =>
  query.deleteFrom('session').where((eb) => eb('used', '<', roundUp(used)).or('created', '<', roundUp(created))),
);
