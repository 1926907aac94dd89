import type { HostId, HostName } from '@rolecall/protocol';
import { roundUp } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { countChanges, isIn } from '../core/sql.ts';
import { numberFrom } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { applyWrite, defineWrite } from '../core/write.ts';

/** A host identity as recorded in the store. */
export interface StoredIdentity {
  readonly id: HostId;
  readonly host: HostName;
  /** Generation of the newest certificate that has been used. */
  readonly generation: number;
  readonly superseded: number | null;
  readonly revoked: number | null;
  /** The only relay through which it may connect. Null if it connects directly. */
  readonly relay: string | null;
}

/**
 * Limit on issued but unused certificates per identity, in case a client keeps requesting certificates without using
 * them.
 */
const MAX_UNUSED = 8;

interface IssuedCertificate {
  readonly serial: string;
  readonly notAfter: number;
}

const identityRows = defineLookup(
  (reader, ids) =>
    reader.query
      .selectFrom('identity')
      .innerJoin('host', 'host.name', 'identity.host')
      .select(['id', 'identity.host', 'generation', 'superseded', 'revoked', 'relay'])
      .where(isIn(reader, 'id', ids)),
  ({ id }) => id,
);

export const findIdentity = async (reader: Reader, id: string): Promise<StoredIdentity | undefined> =>
  (await identityRows(reader, id))[0];

const certificateRows = defineLookup(
  (reader, serials) =>
    reader.query
      .selectFrom('certificate')
      .selectAll()
      .where(isIn(reader, 'serial', serials)),
  ({ serial }) => serial,
);

/** Returns the certificate's sequence number within its identity, starting at 1. */
export const generationOf = async (reader: Reader, identity: HostId, serial: string): Promise<number | undefined> =>
  (await certificateRows(reader, serial)).find((row) => row.identity === identity)?.generation;

/** Records a certificate as the identity's next generation, and deletes expired and excess unused ones. */
export const addCertificate = defineWrite(
  async ({ query }: Transaction, identity: HostId, { serial, notAfter }: IssuedCertificate): Promise<number> => {
    const newest = await numberFrom(
      query
        .selectFrom('certificate')
        .select(({ fn }) => fn.max('generation').as('value'))
        .where('identity', '=', identity),
    );
    const inUse = query.selectFrom('identity').select('generation').where('id', '=', identity);
    await query
      .deleteFrom('certificate')
      .where('identity', '=', identity)
      .where((eb) =>
        eb.or([
          eb('not_after', '<', Date.now()),
          eb('generation', '>', inUse).and('generation', '<=', newest - MAX_UNUSED),
        ]),
      )
      .execute();
    const generation = newest + 1;
    await query.insertInto('certificate').values({ serial, identity, generation, not_after: notAfter }).execute();
    return generation;
  },
);

/**
 * Records the first use of a certificate, after which older generations are rejected. If `generation` is undefined, the
 * certificate is not in the store yet and is added as the newest.
 */
export const recordCertificateUse = defineWrite(
  async (
    transaction: Transaction,
    identity: HostId,
    generation: number | undefined,
    used: IssuedCertificate,
  ): Promise<number> => {
    // Another connection may have added the certificate since the caller looked it up.
    const current =
      generation ??
      (await generationOf(transaction, identity, used.serial)) ??
      (await applyWrite(transaction, addCertificate(identity, used)));
    return countChanges(
      transaction,
      transaction.query
        .updateTable('identity')
        .set({ serial: used.serial, not_after: used.notAfter, generation: current })
        .where('id', '=', identity)
        .where('generation', '<', current),
    );
  },
);

/** Returns the non-revoked hosts whose certificate expires before `before`, soonest first. */
export const expiringCertificates = (
  { query }: Reader,
  before: number,
): Promise<readonly { readonly host: HostName; readonly at: number }[]> =>
  query
    .selectFrom('identity')
    .innerJoin('host', 'host.name', 'identity.host')
    .select(['identity.host', 'not_after as at'])
    .where('superseded', 'is', null)
    .where('revoked', 'is', null)
    .where('not_after', '<', roundUp(before))
    .orderBy('not_after')
    .orderBy('name')
    .execute();

/**
 * Returns the expiry of each host's current certificate, in epoch milliseconds. `only` limits the result to those
 * hosts.
 */
export async function certificateExpiries(
  reader: Reader,
  only?: readonly string[],
): Promise<ReadonlyMap<HostName, number>> {
  const current = reader.query.selectFrom('identity').select(['host', 'not_after']).where('superseded', 'is', null);
  const rows = await (only === undefined ? current : current.where(isIn(reader, 'host', only))).execute();
  return new Map(rows.map(({ host, not_after }) => [host, not_after]));
}
