import type { HostId, HostName } from '@rolecall/protocol';
import type { Insertable } from 'kysely';
import { parseColumn, roundUp } from '../core/column-values.ts';
import type { Database } from '../core/database.ts';
import type { HostRow, StoredHost } from '../core/host-cache.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn, overwrite } from '../core/sql.ts';
import { numberFrom, pluck } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite, defineWrite, type StoreWrite } from '../core/write.ts';
import { ownedOn } from '../instances/instance-owners.ts';
import type { Tables } from '../tables/tables.ts';
import { findIdentity } from './certificates.ts';
import { addConnectionEvents } from './connection-events.ts';

/** A certificate issued to a host. */
export interface NewIdentity {
  readonly id: HostId;
  readonly serial: string;
  readonly notAfter: number;
  /** The host's public sealing key: 32 bytes in base64. */
  readonly sealingKey: string;
}

export type { StoredHost };

type Labels = StoredHost['labels'];

/** Returns all hosts ever enrolled, or just those in `only`, sorted by name. */
export const listHosts = (database: Database, only?: readonly string[]): readonly StoredHost[] =>
  [...(only === undefined ? database.hosts.byName.keys() : new Set(only))]
    .sort()
    .flatMap((name) => findHost(database, name) ?? []);

export const findHost = ({ hosts }: Database, name: string): StoredHost | undefined => hosts.byName.get(name)?.host;

/** Writes read the table, because the cache lacks the earlier writes of their transaction. */
const hostRows = defineLookup(
  (reader, names) =>
    reader.query
      .selectFrom('host')
      .selectAll()
      .where(isIn(reader, 'name', names)),
  ({ name }) => name,
);

/** The only function that writes to the table, so that the cache always follows. */
async function putHosts(transaction: Transaction, rows: readonly Insertable<Tables['host']>[]): Promise<void> {
  const stored = await inChunks(rows, (chunk) =>
    transaction.query
      .insertInto('host')
      .values(chunk)
      .onConflict(overwrite(['name'], ['labels', 'address', 'enrolled', 'revoked', 'last_seen', 'agent', 'boot']))
      .returningAll(),
  );
  transaction.updateCache((cache) => cache.setHosts(stored));
}

/** Defines an update of an existing host. Its result is false if the host doesn't exist or `change` returns undefined. */
function defineHostUpdate<Data extends unknown[]>(
  change: (row: HostRow, ...data: Data) => Partial<HostRow> | undefined,
): (name: HostName, ...data: Data) => StoreWrite<boolean> {
  return defineBulkWrite<[HostName, ...Data], boolean>(
    { key: (...[name]) => `host ${name}` },
    async (transaction, calls) => {
      const rows = await Promise.all(
        calls.map(async ([name, ...data]) => {
          const [row] = await hostRows(transaction, name);
          const changed = row && change(row, ...data);
          return row && changed && { ...row, ...changed };
        }),
      );
      await putHosts(
        transaction,
        rows.filter((row) => row !== undefined),
      );
      return rows.map((row) => row !== undefined);
    },
  );
}

/**
 * Enrolls a host, or re-enrolls it with a new identity that supersedes the old one. New labels are merged into the
 * existing ones. The address is kept, unless the host was revoked and has no instances left, in which case no other
 * host depends on it.
 */
export const enrolHost = defineWrite(
  async (transaction: Transaction, name: HostName, labels: Labels, identity: NewIdentity): Promise<void> => {
    const { id, serial, notAfter, sealingKey } = identity;
    const now = Date.now();
    const [old] = await hostRows(transaction, name);
    const keepsAddress =
      old !== undefined &&
      old.address !== null &&
      (old.revoked === null || (await ownedOn(transaction, name)).length > 0);
    await putHosts(transaction, [
      {
        ...old,
        name,
        labels: JSON.stringify({ ...parseColumn<Labels>(old?.labels), ...labels }),
        address: keepsAddress ? old.address : null,
        enrolled: now,
        revoked: null,
      },
    ]);
    if (old !== undefined)
      await transaction.query
        .updateTable('identity')
        .set({ superseded: now })
        .where('host', '=', name)
        .where('superseded', 'is', null)
        .execute();
    await transaction.query
      .insertInto('identity')
      .values({ id, host: name, serial, not_after: notAfter, sealing_key: sealingKey })
      .execute();
    await transaction.query
      .insertInto('certificate')
      .values({ serial, identity: id, generation: 1, not_after: notAfter })
      .execute();
    transaction.updateCache((cache) => {
      cache.sealingKeys.set(name, sealingKey);
      cache.identities.set(name, id);
    });
  },
);

/** Replaces a host's labels. A host that does not exist yet is added as revoked, until it enrolls. */
export const declareHost = defineBulkWrite(
  { key: (name: HostName, _labels: Labels) => `host ${name}` },
  async (transaction, calls) => {
    const now = Date.now();
    const rows = calls.map(async ([name, labels]) => {
      const [row = { name, enrolled: now, revoked: now }] = await hostRows(transaction, name);
      return { ...row, labels: JSON.stringify(labels) };
    });
    await putHosts(transaction, await Promise.all(rows));
  },
);

export const setLabels = defineHostUpdate((_row, labels: Labels) => ({ labels: JSON.stringify(labels) }));

/** Returns false if the host doesn't exist or is already revoked. */
export const revokeHost = defineHostUpdate(({ revoked }) => (revoked === null ? { revoked: Date.now() } : undefined));

/** Revokes a host, and lets its replacement have another address. */
export const loseHost = defineHostUpdate(({ revoked }) => ({ revoked: revoked ?? Date.now(), address: null }));

/** Returns the boot ID that the host reported when it last connected. */
export const bootOf = ({ hosts }: Database, name: HostName): string | undefined =>
  hosts.byName.get(name)?.row.boot ?? undefined;

export const recordHostConnection = defineBulkWrite(
  { key: (name: HostName, _agent: string, _boot: string) => `host ${name}` },
  async (transaction, calls) => {
    const at = Date.now();
    const connections = await Promise.all(
      calls.map(async ([host, agent, boot]) => {
        const [old] = await hostRows(transaction, host);
        if (old === undefined) throw new Error(`cannot record a connection of the unknown host ${host}`);
        const became = (old.boot ?? boot) === boot ? 'linked' : 'restarted';
        return { row: { ...old, last_seen: at, agent, boot }, event: { host, at, became } } as const;
      }),
    );
    await putHosts(
      transaction,
      connections.map(({ row }) => row),
    );
    await addConnectionEvents(
      transaction,
      connections.map(({ event }) => event),
    );
  },
);

/** Sets the address only if there is none yet. Changing it requires approval from the site's author. */
export const recordHostAddress = defineHostUpdate((row, address: string) =>
  row.address === null ? { address } : undefined,
);

export const recordLastSeen = defineHostUpdate((_row, at: number) => ({ last_seen: at }));

/** A cursor for finding later changes with `touchedSince`. */
export interface HostChangeCursor {
  readonly at: number;
  readonly difference: number;
}

export const hostChangeCursor = async ({ query }: Reader): Promise<HostChangeCursor> => ({
  at: Date.now(),
  difference: await numberFrom(query.selectFrom('host_difference').select(({ fn }) => fn.max('id').as('value'))),
});

/**
 * Returns the hosts that have since connected, disconnected, enrolled, been revoked, or had a fact or package change.
 * Labels and usage metrics are ignored.
 */
export const touchedSince = ({ query }: Reader, { at, difference }: HostChangeCursor): Promise<readonly HostName[]> =>
  pluck(
    'name',
    query
      .selectFrom('host')
      .select('name')
      .where((eb) => eb.or((['last_seen', 'enrolled', 'revoked'] as const).map((time) => eb(time, '>=', roundUp(at)))))
      .union(query.selectFrom('host_difference').select('host as name').where('id', '>', difference))
      .$narrowType<{ name: HostName }>(),
  ).then((names) => names.sort());

/** Returns when the host last enrolled. */
export const enrolledAt = ({ hosts }: Database, name: string): number => hosts.byName.get(name)?.row.enrolled ?? 0;

/** Returns the non-revoked hosts and when each was last seen, in epoch milliseconds (`null` if never). */
export const hostsSeen = (database: Database): readonly { readonly host: HostName; readonly since: number | null }[] =>
  listHosts(database)
    .filter(({ revoked }) => !revoked)
    .map(({ name, lastSeen }) => ({ host: name, since: lastSeen }));

/** Counts the hosts without a relay that were seen since the given time, in epoch milliseconds. */
export async function countSeen({ query }: Reader, since: number): Promise<number> {
  const relayed = query
    .selectFrom('identity')
    .select('host')
    .where('superseded', 'is', null)
    .where('relay', 'is not', null);
  const { seen } = await query
    .selectFrom('host')
    .select(({ fn }) => fn.countAll<number>().as('seen'))
    .where('revoked', 'is', null)
    .where('last_seen', '>=', Math.ceil(since))
    .where('name', 'not in', relayed)
    .executeTakeFirstOrThrow();
  return seen;
}

/** Returns the public key used to encrypt secrets for this host. */
export const sealingKeyOf = ({ hosts }: Database, name: HostName): string | undefined => hosts.sealingKeys.get(name);

/** Returns the host with this identity, unless the identity has been superseded. */
export async function hostOfIdentity(reader: Reader, id: string): Promise<HostName | undefined> {
  const identity = await findIdentity(reader, id);
  return identity?.superseded === null ? identity.host : undefined;
}

/** Returns the host that has or once had this identity. */
export const formerHostOfIdentity = async (reader: Reader, id: string): Promise<HostName | undefined> =>
  (await findIdentity(reader, id))?.host;
