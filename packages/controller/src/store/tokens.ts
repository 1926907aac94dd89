import type { HostName } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { type HostPolicy, NO_POLICY } from './host-policies.ts';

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
}

interface TokenRow {
  readonly id: string;
  readonly host: HostName | null;
  readonly labels: string;
  readonly expires: number;
  readonly uses_left: number;
  readonly revoked: number | null;
  readonly automatic: number;
  readonly expire_after_ms: number | null;
}

const asToken = (row: TokenRow): StoredToken => ({
  id: row.id,
  host: row.host,
  labels: JSON.parse(row.labels) as Record<string, string>,
  expires: row.expires,
  usesLeft: row.uses_left,
  revoked: row.revoked !== null,
  policy: { automatic: row.automatic === 1, expireAfterMs: row.expire_after_ms },
});

export const addToken = defineWrite(
  (
    database: Database,
    hash: string,
    token: Omit<StoredToken, 'revoked' | 'policy'>,
    policy: HostPolicy = NO_POLICY,
  ): number =>
    database.run(
      `INSERT INTO enroll_token (id, hash, host, labels, expires, uses_left, automatic, expire_after_ms)
       VALUES (?, ?, ?, ?, ?, ?, ?, ?)`,
      token.id,
      hash,
      token.host,
      JSON.stringify(token.labels),
      token.expires,
      token.usesLeft,
      Number(policy.automatic),
      policy.expireAfterMs,
    ),
);

export function findToken(database: Database, hash: string): StoredToken | undefined {
  const row = database.get<TokenRow>('SELECT * FROM enroll_token WHERE hash = ?', hash);
  return row === undefined ? undefined : asToken(row);
}

/** Returns the tokens that can still be used. */
export const openTokens = (database: Database, now: number): readonly StoredToken[] =>
  database
    .all<TokenRow>(
      'SELECT * FROM enroll_token WHERE uses_left > 0 AND revoked IS NULL AND expires > ? ORDER BY expires',
      now,
    )
    .map(asToken);

export const revokeToken = defineWrite(
  (database: Database, id: string): boolean =>
    database.run('UPDATE enroll_token SET revoked = ? WHERE id = ? AND revoked IS NULL', Date.now(), id) > 0,
);

/** Consumes one use of a token. Returns false if none was left. */
export const spendToken = defineWrite(
  (database: Database, id: string): boolean =>
    database.run('UPDATE enroll_token SET uses_left = uses_left - 1 WHERE id = ? AND uses_left > 0', id) > 0,
);

/** Returns the response that was sent when this key used the token. */
export const storedEnrollResponse = (database: Database, token: string, keyHash: string): string | undefined =>
  database.get<{ answer: string }>('SELECT answer FROM enroll_use WHERE token = ? AND key_hash = ?', token, keyHash)
    ?.answer;

export const recordEnrollResponse = defineWrite(
  (database: Database, token: string, keyHash: string, answer: string): number =>
    database.run('INSERT INTO enroll_use (token, key_hash, answer) VALUES (?, ?, ?)', token, keyHash, answer),
);
