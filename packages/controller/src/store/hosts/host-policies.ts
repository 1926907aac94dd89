import type { HostName, InstanceId, RunId } from '@rolecall/protocol';
import { type NotNull, sql } from 'kysely';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { greatest, hostOfInstance, isIn, orZero, overwrite } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';

/** The automatic actions that are allowed for a host. */
export interface HostPolicy {
  /** Whether a site may add the host automatically, and remove it once it is revoked. */
  readonly automatic: boolean;
  /** The host is revoked once it has been offline for this long. */
  readonly expireAfterMs: number | null;
}

export const NO_POLICY: HostPolicy = { automatic: false, expireAfterMs: null };

/** Replaces a host's policy, so that a host that is enrolled again does not inherit one. */
export const setHostPolicy = defineStatement(
  ({ query }: Transaction, host: HostName, { automatic, expireAfterMs }: HostPolicy) =>
    automatic || expireAfterMs !== null
      ? query
          .insertInto('host_policy')
          .values({ host, automatic: Number(automatic), expire_after_ms: expireAfterMs })
          .onConflict(overwrite(['host'], ['automatic', 'expire_after_ms']))
      : query.deleteFrom('host_policy').where('host', '=', host),
);

const policyRows = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('host_policy')
      .select('host')
      .where(isIn(reader, 'host', hosts)),
  ({ host }) => host,
);

export const hasPolicy = async (reader: Reader, host: HostName): Promise<boolean> =>
  (await policyRows(reader, host)).length > 0;

const hostsWithPolicy = ({ query }: Reader) =>
  query.selectFrom('host_policy').innerJoin('host', 'host.name', 'host_policy.host').select('host_policy.host');

/** Returns the automatic hosts, including revoked ones, and when each last enrolled. */
export async function automaticHosts(reader: Reader): Promise<ReadonlyMap<HostName, number>> {
  const rows = await hostsWithPolicy(reader)
    .select('enrolled')
    .where('automatic', '=', 1)
    .orderBy('enrolled')
    .orderBy('name')
    .execute();
  return new Map(rows.map(({ host, enrolled }) => [host, enrolled]));
}

export interface EphemeralHost {
  readonly host: HostName;
  /** Its labels as JSON. Hosts with the same labels are likely to share a network. */
  readonly group: string;
  readonly expireAfterMs: number;
  /** When it was last connected or enrolled, in epoch milliseconds. */
  readonly lastSeen: number;
}

export const ephemeralHosts = (reader: Reader): Promise<readonly EphemeralHost[]> =>
  hostsWithPolicy(reader)
    .select([
      'labels as group',
      'expire_after_ms as expireAfterMs',
      greatest(reader, 'enrolled', orZero('last_seen')).as('lastSeen'),
    ])
    .where('expire_after_ms', 'is not', null)
    .where('revoked', 'is', null)
    .orderBy('host_policy.host')
    .$narrowType<{ expireAfterMs: NotNull }>()
    .execute();

export interface EphemeralInstance {
  readonly site: string;
  readonly instance: InstanceId;
  readonly host: HostName;
  /** The run that first sent it to the host. */
  readonly run: RunId;
  readonly revoked: 0 | 1;
}

/** Returns what sites have put on ephemeral hosts, even if only in a failed run. */
export const ephemeralInstances = (reader: Reader): Promise<readonly EphemeralInstance[]> =>
  hostsWithPolicy(reader)
    .innerJoin('instance_owner', (join) => join.on('name', '=', hostOfInstance(reader)))
    .select(['site', 'instance', 'run', sql<0 | 1>`revoked IS NOT NULL`.as('revoked')])
    .where('expire_after_ms', 'is not', null)
    .orderBy('instance')
    .execute();
