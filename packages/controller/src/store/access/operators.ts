import type { Access, Grant } from '@rolecall/protocol';
import { sql } from 'kysely';
import type { Reader } from '../core/reader.ts';
import { orZero } from '../core/sql.ts';
import { defineConditional, defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';

/** A stored operator token. Only the token's hash is stored. Times are in epoch milliseconds. */
export interface StoredOperator {
  readonly name: string;
  /** The highest access level among its grants. */
  readonly access: Access;
  readonly grants: readonly Grant[];
  readonly created: number;
  readonly expires: number | null;
  readonly lastUsed: number | null;
  readonly revoked: number | null;
}

type OperatorRow = Omit<StoredOperator, 'grants'> & { readonly grants: string | null };

/** A token stored without grants gets its access level on all hosts. */
const asOperator = ({ grants, ...row }: OperatorRow): StoredOperator => ({
  ...row,
  grants: grants === null ? [{ access: row.access }] : (JSON.parse(grants) as Grant[]),
});

/**
 * Adds an operator token. Names are never reused, even after revocation, so that each name in the audit log identifies
 * one operator.
 */
export const addOperator = defineStatement(
  (
    { query }: Transaction,
    hash: string,
    { name, access, grants, created, expires }: Omit<StoredOperator, 'lastUsed' | 'revoked'>,
  ) =>
    query.insertInto('operator_token').values({ hash, name, access, grants: JSON.stringify(grants), created, expires }),
);

const selectOperators = ({ query }: Reader) =>
  query
    .selectFrom('operator_token')
    .select(['name', 'access', 'grants', 'created', 'expires', 'last_used as lastUsed', 'revoked']);

export async function operatorOf(reader: Reader, hash: string): Promise<StoredOperator | undefined> {
  const row = await selectOperators(reader).where('hash', '=', hash).executeTakeFirst();
  return row && asOperator(row);
}

export async function operatorNamed(reader: Reader, name: string): Promise<StoredOperator | undefined> {
  const row = await selectOperators(reader).where('name', '=', name).executeTakeFirst();
  return row && asOperator(row);
}

export const listOperators = async (reader: Reader): Promise<readonly StoredOperator[]> =>
  (await selectOperators(reader).orderBy(sql`revoked IS NOT NULL`).orderBy('name').execute()).map(asOperator);

export const setGrants = defineStatement(
  ({ query }: Transaction, name: string, access: Access, grants: readonly Grant[]) =>
    query
      .updateTable('operator_token')
      .set({ access, grants: JSON.stringify(grants) })
      .where('name', '=', name),
);

/** Returns false if the token doesn't exist or is already revoked. */
export const revokeOperator = defineConditional(({ query }: Transaction, name: string) =>
  query
    .updateTable('operator_token')
    .set({ revoked: Date.now() })
    .where('name', '=', name)
    .where('revoked', 'is', null),
);

/** Updates the token's last-used time at most once a minute, to avoid a write on every call. */
export const recordOperatorUse = defineStatement(({ query }: Transaction, name: string, now: number) =>
  query
    .updateTable('operator_token')
    .set({ last_used: now })
    .where('name', '=', name)
    .where(orZero('last_used'), '<', now - 60_000),
);
