import type { Access, Grant } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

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

const COLUMNS = 'name, access, grants, created, expires, last_used AS lastUsed, revoked';

/** A token stored without grants gets its access level on all hosts. */
const asOperator = ({ grants, ...row }: OperatorRow): StoredOperator => ({
  ...row,
  grants: grants === null ? [{ access: row.access }] : (JSON.parse(grants) as Grant[]),
});

/**
 * Adds an operator token. Names are never reused, even after revocation, so that each name in the audit log identifies
 * one operator.
 */
export const addOperator = defineWrite(
  (
    database: Database,
    hash: string,
    { name, access, grants, created, expires }: Omit<StoredOperator, 'lastUsed' | 'revoked'>,
  ): number =>
    database.run(
      'INSERT INTO operator_token (hash, name, access, grants, created, expires) VALUES (?, ?, ?, ?, ?, ?)',
      hash,
      name,
      access,
      JSON.stringify(grants),
      created,
      expires,
    ),
);

const toOperator = (row: OperatorRow | undefined): StoredOperator | undefined =>
  row === undefined ? undefined : asOperator(row);

export const operatorOf = (database: Database, hash: string): StoredOperator | undefined =>
  toOperator(database.get<OperatorRow>(`SELECT ${COLUMNS} FROM operator_token WHERE hash = ?`, hash));

export const operatorNamed = (database: Database, name: string): StoredOperator | undefined =>
  toOperator(database.get<OperatorRow>(`SELECT ${COLUMNS} FROM operator_token WHERE name = ?`, name));

export const listOperators = (database: Database): readonly StoredOperator[] =>
  database.all<OperatorRow>(`SELECT ${COLUMNS} FROM operator_token ORDER BY revoked IS NOT NULL, name`).map(asOperator);

export const setGrants = defineWrite(
  (database: Database, name: string, access: Access, grants: readonly Grant[]): number =>
    database.run(
      'UPDATE operator_token SET access = ?, grants = ? WHERE name = ?',
      access,
      JSON.stringify(grants),
      name,
    ),
);

/** Returns false if the token doesn't exist or is already revoked. */
export const revokeOperator = defineWrite(
  (database: Database, name: string): boolean =>
    database.run('UPDATE operator_token SET revoked = ? WHERE name = ? AND revoked IS NULL', Date.now(), name) > 0,
);

/** Updates the token's last-used time at most once a minute, to avoid a write on every call. */
export const recordOperatorUse = defineWrite((database: Database, name: string, now: number): number =>
  database.run(
    'UPDATE operator_token SET last_used = ? WHERE name = ? AND coalesce(last_used, 0) < ?',
    now,
    name,
    now - 60_000,
  ),
);
