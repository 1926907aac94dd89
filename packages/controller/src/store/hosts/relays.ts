import type { HostId } from '@rolecall/protocol';
import type { Reader } from '../core/reader.ts';
import { defineConditional, defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineWrite } from '../core/write.ts';

export interface StoredRelay {
  readonly name: string;
  /** The address at which its hosts reach it. */
  readonly url: string;
  readonly tokenHash: string;
  /** Epoch milliseconds. */
  readonly tokenExpires: number;
  /** The hash of its public key. Null until it has joined. */
  readonly pin: string | null;
  readonly revoked: number | null;
}

export const listRelays = ({ query }: Reader): Promise<readonly StoredRelay[]> =>
  query
    .selectFrom('relay')
    .select(['name', 'url', 'token_hash as tokenHash', 'token_expires as tokenExpires', 'pin', 'revoked'])
    .orderBy('name')
    .execute();

/** Returns the number of enrolled hosts behind each relay. */
export const countRelayHosts = ({
  query,
}: Reader): Promise<readonly { readonly relay: string; readonly hosts: number }[]> =>
  query
    .selectFrom('identity')
    .innerJoin('host', 'host.name', 'identity.host')
    .select(({ fn }) => ['relay', fn.countAll<number>().as('hosts')])
    .where('relay', 'is not', null)
    .where('superseded', 'is', null)
    .where('revoked', 'is', null)
    .groupBy('relay')
    .$narrowType<{ relay: string }>()
    .execute();

/** Adds a relay. An existing one loses its key, and keeps its hosts. */
export const putRelay = defineStatement(
  ({ query }: Transaction, { name, url, tokenHash, tokenExpires }: Omit<StoredRelay, 'pin' | 'revoked'>) => {
    const row = { name, url, token_hash: tokenHash, token_expires: tokenExpires, pin: null, revoked: null };
    return query
      .insertInto('relay')
      .values(row)
      .onConflict((conflict) => conflict.column('name').doUpdateSet(row));
  },
);

/** Records the key that used a join token. Returns false if another key has used it, or the relay was revoked. */
export const claimRelay = defineConditional(({ query }: Transaction, tokenHash: string, pin: string) =>
  query
    .updateTable('relay')
    .set({ pin })
    .where('token_hash', '=', tokenHash)
    .where('revoked', 'is', null)
    .where((eb) => eb('pin', 'is', null).or('pin', '=', pin)),
);

/** Also revokes the relay's enrollment tokens, because it has seen them. */
export const revokeRelay = defineWrite(async ({ query }: Transaction, name: string): Promise<void> => {
  const revoked = Date.now();
  await query.updateTable('relay').set({ revoked }).where('name', '=', name).where('revoked', 'is', null).execute();
  await query
    .updateTable('enroll_token')
    .set({ revoked })
    .where('relay', '=', name)
    .where('revoked', 'is', null)
    .execute();
});

export const bindTokenToRelay = defineStatement(({ query }: Transaction, id: string, relay: string) =>
  query.updateTable('enroll_token').set({ relay }).where('id', '=', id),
);

export const bindHostToRelay = defineStatement(({ query }: Transaction, id: HostId, relay: string) =>
  query.updateTable('identity').set({ relay }).where('id', '=', id),
);
