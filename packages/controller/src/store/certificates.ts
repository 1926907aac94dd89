import type { HostId, HostName } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** A host identity as recorded in the store. */
export interface StoredIdentity {
  readonly id: HostId;
  readonly host: HostName;
  /** Generation of the newest certificate that has been used. */
  readonly generation: number;
  readonly superseded: number | null;
  readonly revoked: number | null;
}

/**
 * Limit on issued but unused certificates per identity, in case a client keeps requesting certificates without using
 * them.
 */
const MAX_UNUSED = 8;

export const findIdentity = (database: Database, id: string): StoredIdentity | undefined =>
  database.get<StoredIdentity>(
    `SELECT identity.id, identity.host, generation, superseded, revoked FROM identity JOIN host ON host.name = identity.host
     WHERE id = ?`,
    id,
  );

/** Returns the certificate's sequence number within its identity, starting at 1. */
export const generationOf = (database: Database, identity: HostId, serial: string): number | undefined =>
  database.get<{ generation: number }>(
    'SELECT generation FROM certificate WHERE serial = ? AND identity = ?',
    serial,
    identity,
  )?.generation;

/** Records a certificate as the identity's next generation, and deletes expired and excess unused ones. */
export const addCertificate = defineWrite(
  (
    database: Database,
    identity: HostId,
    { serial, notAfter }: { readonly serial: string; readonly notAfter: number },
  ): number => {
    const fromClause = 'FROM certificate WHERE identity = ?';
    const newest =
      database.get<{ newest: number | null }>(`SELECT max(generation) AS newest ${fromClause}`, identity)?.newest ?? 0;
    const generation = newest + 1;
    database.run(
      `DELETE ${fromClause} AND (not_after < ? OR generation BETWEEN 1 + (SELECT generation FROM identity WHERE id = ?) AND ?)`,
      identity,
      Date.now(),
      identity,
      newest - MAX_UNUSED,
    );
    database.run('INSERT INTO certificate VALUES (?, ?, ?, ?)', serial, identity, generation, notAfter);
    return generation;
  },
);

/**
 * Records the first use of a certificate, after which older generations are rejected. If `generation` is undefined, the
 * certificate is not in the store yet and is added as the newest.
 */
export const recordCertificateUse = defineWrite(
  (
    database: Database,
    identity: HostId,
    generation: number | undefined,
    used: { readonly serial: string; readonly notAfter: number },
  ): number => useCertificate(database, identity, generation ?? addCertificate(identity, used).applyTo(database), used),
);

const useCertificate = (
  database: Database,
  identity: HostId,
  generation: number,
  { serial, notAfter }: { readonly serial: string; readonly notAfter: number },
): number =>
  database.run(
    'UPDATE identity SET serial = ?, not_after = ?, generation = ? WHERE id = ? AND generation < ?',
    serial,
    notAfter,
    generation,
    identity,
    generation,
  );

/** Returns the non-revoked hosts whose certificate expires before `before`, soonest first. */
export const expiringCertificates = (
  database: Database,
  before: number,
): readonly { readonly host: HostName; readonly at: number }[] =>
  database.all(
    `SELECT host, not_after AS at FROM identity JOIN host ON name = host
     WHERE superseded IS NULL AND host.revoked IS NULL AND not_after < ? ORDER BY not_after`,
    before,
  );

/**
 * Returns the expiry of each host's current certificate, in epoch milliseconds. `only` limits the result to those
 * hosts.
 */
export const certificateExpiries = (database: Database, only?: readonly string[]): ReadonlyMap<HostName, number> =>
  new Map(
    database
      .all<{ host: HostName; not_after: number }>(
        `SELECT host, not_after FROM identity WHERE superseded IS NULL
         ${only === undefined ? '' : 'AND host IN (SELECT value FROM json_each(?))'}`,
        ...(only === undefined ? [] : [JSON.stringify(only)]),
      )
      .map(({ host, not_after }) => [host, not_after]),
  );
