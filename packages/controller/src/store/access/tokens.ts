import type { HostName } from '@rolecall/protocol';
import type { Selectable } from 'kysely';
import { roundDown } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { isIn } from '../core/sql.ts';
import { defineConditional, defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { type HostPolicy, NO_POLICY } from '../hosts/host-policies.ts';
import type { Tables } from '../tables/tables.ts';

/** A stored enrollment token. Only the token's hash is stored. */
export interface StoredToken {
  readonly id: string;
  readonly host: HostName | null;
  readonly labels: Readonly<Record<string, string>>;
  /** Epoch milliseconds. */
  readonly expires: number;
  readonly usesLeft: number;
  readonly revoked: boolean;
  readonly policy: HostPolicy;
  /** The relay through which its hosts enroll and connect. */
  readonly relay: string | null;
}

type TokenRow = Selectable<Tables['enroll_token']>;

const asToken = (row: TokenRow): StoredToken => ({
  id: row.id,
  host: row.host,
  labels: JSON.parse(row.labels) as Record<string, string>,
  expires: row.expires,
  relay: row.relay,
  usesLeft: row.uses_left,
  revoked: row.revoked !== null,
  policy: { automatic: row.automatic === 1, expireAfterMs: row.expire_after_ms },
});

export const addToken = defineStatement(
  (
    { query }: Transaction,
    hash: string,
    token: Omit<StoredToken, 'revoked' | 'policy' | 'relay'>,
    policy: HostPolicy = NO_POLICY,
  ) =>
    query.insertInto('enroll_token').values({
      id: token.id,
      hash,
      host: token.host,
      labels: JSON.stringify(token.labels),
      expires: token.expires,
      uses_left: token.usesLeft,
      automatic: Number(policy.automatic),
      expire_after_ms: policy.expireAfterMs,
    }),
);

const tokenRows = defineLookup(
  (reader, hashes) =>
    reader.query
      .selectFrom('enroll_token')
      .selectAll()
      .where(isIn(reader, 'hash', hashes)),
  ({ hash }) => hash,
);

export const findToken = async (reader: Reader, hash: string): Promise<StoredToken | undefined> =>
  (await tokenRows(reader, hash)).map(asToken)[0];

/** Returns the tokens that can still be used. */
export async function openTokens({ query }: Reader, now: number): Promise<readonly StoredToken[]> {
  const rows = await query
    .selectFrom('enroll_token')
    .selectAll()
    .where('uses_left', '>', 0)
    .where('revoked', 'is', null)
    .where('expires', '>', roundDown(now))
    .orderBy('expires')
    .orderBy('id')
    .execute();
  return rows.map(asToken);
}

export const revokeToken = defineConditional(({ query }: Transaction, id: string) =>
  query.updateTable('enroll_token').set({ revoked: Date.now() }).where('id', '=', id).where('revoked', 'is', null),
);

/** Consumes one use of a token. Returns false if none was left. */
export const spendToken = defineConditional(({ query }: Transaction, id: string) =>
  query
    .updateTable('enroll_token')
    .set((eb) => ({ uses_left: eb('uses_left', '-', 1) }))
    .where('id', '=', id)
    .where('uses_left', '>', 0),
);

const responseRows = defineLookup(
  (reader, keyHashes, token) =>
    reader.query
      .selectFrom('enroll_use')
      .selectAll()
      .where('token', '=', token)
      .where(isIn(reader, 'key_hash', keyHashes)),
  ({ key_hash }) => key_hash,
);

/** Returns the response that was sent when this key used the token. */
export const storedEnrollResponse = async (
  reader: Reader,
  token: string,
  keyHash: string,
): Promise<string | undefined> => (await responseRows(reader, keyHash, token))[0]?.answer;

export const recordEnrollResponse = defineStatement(
  ({ query }: Transaction, token: string, keyHash: string, answer: string) =>
    query.insertInto('enroll_use').values({ token, key_hash: keyHash, answer }),
);
