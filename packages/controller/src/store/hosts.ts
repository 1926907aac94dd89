import type { HostId, HostName } from '@rolecall/protocol';
import { addCertificate } from './certificates.ts';
import { defineWrite } from './commit.ts';
import { recordConnected } from './connection-events.ts';
import type { Database } from './database.ts';

/** A host as recorded in the store. Times are in epoch milliseconds. */
export interface StoredHost {
  readonly name: HostName;
  /** Labels set at enrollment. Site labels override them (see `labelsFromSites`). */
  readonly labels: Readonly<Record<string, string>>;
  /** The source address of the host's route to the controller, as first reported. */
  readonly address: string | null;
  readonly lastSeen: number | null;
  readonly agent: string | null;
  readonly revoked: boolean;
}

interface HostRecord {
  readonly name: HostName;
  readonly labels: string;
  readonly address: string | null;
  readonly last_seen: number | null;
  readonly agent: string | null;
  readonly revoked: number | null;
}

/** A certificate issued to a host. */
export interface NewIdentity {
  readonly id: HostId;
  readonly serial: string;
  readonly notAfter: number;
  /** The host's public sealing key: 32 bytes in base64. */
  readonly sealingKey: string;
}

const asHost = (row: HostRecord): StoredHost => ({
  name: row.name,
  labels: JSON.parse(row.labels) as Record<string, string>,
  address: row.address,
  lastSeen: row.last_seen,
  agent: row.agent,
  revoked: row.revoked !== null,
});

/** Builds a WHERE clause that limits `column` to the names in `only`. The clause is empty if `only` is undefined. */
export const among = (column: 'name' | 'host', only: readonly string[] | undefined) =>
  only === undefined
    ? { where: '', values: [] }
    : { where: `WHERE ${column} IN (SELECT value FROM json_each(?))`, values: [JSON.stringify(only)] };

/** Returns all hosts ever enrolled, or just those in `only`, sorted by name. */
export function listHosts(database: Database, only?: readonly string[]): readonly StoredHost[] {
  const { where, values } = among('name', only);
  return database.all<HostRecord>(`SELECT * FROM host ${where} ORDER BY name`, ...values).map(asHost);
}

export function findHost(database: Database, name: string): StoredHost | undefined {
  const row = database.get<HostRecord>('SELECT * FROM host WHERE name = ?', name);
  return row === undefined ? undefined : asHost(row);
}

/**
 * Enrolls a host, or re-enrolls it with a new identity that supersedes the old one. New labels are merged into the
 * existing ones. The address is kept, unless the host was revoked and has no instances left, in which case no other
 * host depends on it.
 */
export const enrolHost = defineWrite(
  (database: Database, name: HostName, labels: Readonly<Record<string, string>>, identity: NewIdentity): void => {
    const now = Date.now();
    database.run(
      `INSERT INTO host (name, labels, enrolled) VALUES (?, ?, ?)
       ON CONFLICT (name) DO UPDATE SET labels = json_patch(labels, excluded.labels), enrolled = excluded.enrolled, revoked = NULL,
         address = CASE WHEN revoked IS NULL OR EXISTS (
           SELECT 1 FROM instance_owner WHERE substr(instance, instr(instance, '@') + 1) = host.name) THEN address END`,
      name,
      JSON.stringify(labels),
      now,
    );
    database.run('UPDATE identity SET superseded = ? WHERE host = ? AND superseded IS NULL', now, name);
    database.run(
      'INSERT INTO identity (id, host, serial, not_after, sealing_key) VALUES (?, ?, ?, ?, ?)',
      identity.id,
      name,
      identity.serial,
      identity.notAfter,
      identity.sealingKey,
    );
    addCertificate(identity.id, identity).applyTo(database);
  },
);

/** Replaces a host's labels. A host that does not exist yet is added as revoked, until it enrolls. */
export const declareHost = defineWrite(
  (database: Database, name: HostName, labels: Readonly<Record<string, string>>): number =>
    database.run(
      `INSERT INTO host (name, labels, enrolled, revoked) VALUES (?, ?, ?, ?)
       ON CONFLICT (name) DO UPDATE SET labels = excluded.labels`,
      ...[name, JSON.stringify(labels), Date.now(), Date.now()],
    ),
);

export const setLabels = defineWrite(
  (database: Database, name: HostName, labels: Readonly<Record<string, string>>): number =>
    database.run('UPDATE host SET labels = ? WHERE name = ?', JSON.stringify(labels), name),
);

/** Returns false if the host doesn't exist or is already revoked. */
export const revokeHost = defineWrite(
  (database: Database, name: HostName): boolean =>
    database.run('UPDATE host SET revoked = ? WHERE name = ? AND revoked IS NULL', Date.now(), name) > 0,
);

/** Returns the boot ID that the host reported when it last connected. */
export const bootOf = (database: Database, name: HostName): string | undefined =>
  database.get<{ boot: string | null }>('SELECT boot FROM host WHERE name = ?', name)?.boot ?? undefined;

export const recordHostConnection = defineWrite(
  (database: Database, name: HostName, agent: string, boot: string): void => {
    const previousBoot = bootOf(database, name) ?? boot;
    const now = Date.now();
    database.run('UPDATE host SET last_seen = ?, agent = ?, boot = ? WHERE name = ?', now, agent, boot, name);
    recordConnected(database, name, now, previousBoot !== boot);
  },
);

/** Sets the address only if there is none yet. Changing it requires approval from the site's author. */
export const recordHostAddress = defineWrite((database: Database, name: HostName, address: string): number =>
  database.run('UPDATE host SET address = ? WHERE name = ? AND address IS NULL', address, name),
);

export const recordLastSeen = defineWrite((database: Database, name: HostName, at: number): number =>
  database.run('UPDATE host SET last_seen = ? WHERE name = ?', at, name),
);

/** A cursor for finding later changes with `touchedSince`. */
export interface HostChangeCursor {
  readonly at: number;
  readonly difference: number;
}

export const hostChangeCursor = (database: Database): HostChangeCursor => ({
  at: Date.now(),
  difference: database.get<{ id: number | null }>('SELECT max(id) AS id FROM host_difference')?.id ?? 0,
});

/**
 * Returns the hosts that have since connected, disconnected, enrolled, been revoked, or had a fact or package change.
 * Labels and usage metrics are ignored.
 */
export const touchedSince = (database: Database, { at, difference }: HostChangeCursor): readonly HostName[] =>
  database
    .all<{ name: HostName }>(
      `SELECT name FROM host WHERE last_seen >= ? OR enrolled >= ? OR revoked >= ?
       UNION SELECT host FROM host_difference WHERE id > ?`,
      ...[at, at, at, difference],
    )
    .map(({ name }) => name);

/** Returns when the host last enrolled. */
export const enrolledAt = (database: Database, name: string): number =>
  database.get<{ enrolled: number }>('SELECT enrolled FROM host WHERE name = ?', name)?.enrolled ?? 0;

/** Returns the non-revoked hosts and when each was last seen, in epoch milliseconds (`null` if never). */
export const hostsSeen = (database: Database): readonly { readonly host: HostName; readonly since: number | null }[] =>
  database.all('SELECT name AS host, last_seen AS since FROM host WHERE revoked IS NULL');

/** Counts the hosts seen since the given time, in epoch milliseconds. */
export const countSeen = (database: Database, since: number): number =>
  database.get<{ seen: number }>('SELECT count(*) AS seen FROM host WHERE revoked IS NULL AND last_seen >= ?', since)
    ?.seen ?? 0;

/** Returns the public key used to encrypt secrets for this host. */
export const sealingKeyOf = (database: Database, name: HostName): string | undefined =>
  database.get<{ sealing_key: string }>('SELECT sealing_key FROM identity WHERE host = ? AND superseded IS NULL', name)
    ?.sealing_key;

/** Returns the host with this identity, unless the identity has been superseded. */
export const hostOfIdentity = (database: Database, id: string): HostName | undefined =>
  database.get<{ host: HostName }>('SELECT host FROM identity WHERE id = ? AND superseded IS NULL', id)?.host;

/** Returns the host that has or once had this identity. */
export const formerHostOfIdentity = (database: Database, id: string): HostName | undefined =>
  database.get<{ host: HostName }>('SELECT host FROM identity WHERE id = ?', id)?.host;
