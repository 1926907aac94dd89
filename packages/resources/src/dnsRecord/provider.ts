import { diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Prior } from '../contract/prior.ts';
import type { Observed, Provider, Write } from '../contract/provider.ts';
import { predictedFailure } from '../host/predicted-failure.ts';
import { readEach } from '../host/read-each.ts';
import type { QueryFailure } from './dig.ts';
import { lookUp } from './lookup.ts';
import { probeStored, sendUpdate } from './nsupdate.ts';
import { forServer, normalised } from './record-data.ts';
import type { DnsRecordParams } from './resource.ts';

export interface DnsRecordState {
  readonly values: readonly string[] | 'unknown';
  readonly ttl: number | null;
  /** `answers`, or the reason why the values are unknown. */
  readonly server: string;
  /** Whether the zone may store any of the declared values. */
  readonly own: boolean;
  /** The target of the name's CNAME, which excludes all other types. */
  readonly alias?: string;
  /** Set if the name is below a delegation or a DNAME. */
  readonly occluded?: true;
  /** Set for the NS records of the zone itself. */
  readonly zoneNs?: true;
}

interface RecordSet {
  readonly values: readonly string[];
  readonly ttl: number | null;
}

const ANSWERS = 'answers';

/** Reads one record. Servers in `unreachable` are not queried again, because the timeouts would add up to minutes. */
async function read(
  host: Host,
  params: DnsRecordParams,
  unreachable: Map<string, QueryFailure>,
): Promise<Observed<DnsRecordState>> {
  const endpoint = `${params.server} ${params.port}`;
  const result = unreachable.get(endpoint) ?? (await lookUp(host, params));
  if (result.is !== 'records') {
    const state = { values: 'unknown', ttl: params.ttl, server: result.reason, own: true } as const;
    if (result.is === 'occluded') {
      return { is: 'present', state: { ...state, own: (await probeStored(host, params)) !== 'none', occluded: true } };
    }
    if (result.unreachable) unreachable.set(endpoint, result);
    return { is: 'present', state };
  }
  const { is: _, ...records } = result;
  if (records.values.length === 0 && records.alias === undefined) return { is: 'absent' };
  const desired = normalised(params.type, params.values);
  const own = records.values.some((value) => desired.includes(value));
  return { is: 'present', state: { ...records, server: ANSWERS, own } };
}

/** Refuses updates that a server would acknowledge, but ignore or never serve. */
function refuseIneffective({ params: { name, type }, found }: Write<DnsRecordParams, DnsRecordState>): void {
  if (found.is !== 'present') return;
  const { alias, occluded, server: reason } = found.state;
  if (alias !== undefined) {
    const message = `${name} is an alias (CNAME) for ${alias}, so it cannot also have ${type} records.`;
    throw new ResourceError('alias', message, {
      hint: 'Remove the CNAME first, or declare the record for its target.',
    });
  }
  if (occluded) {
    throw new ResourceError('occluded', `the ${type} record of ${name} would never be served: ${reason}.`, {
      hint: 'Declare it in the zone that serves this name. For a glue record, declare the NS record that names it first.',
    });
  }
}

const deletions = ({ name, type }: DnsRecordParams, values: readonly string[]): readonly string[] =>
  values.map((value) => `update delete ${name}. ${type} ${forServer(type, value)}`);

/** Returns the current NS records if `params` declares those of a whole zone, and otherwise an empty list. */
async function currentZoneNs(host: Host, params: DnsRecordParams): Promise<readonly string[]> {
  if (params.type !== 'NS') return [];
  const result = await lookUp(host, params);
  if (result.is === 'failure') throw new ResourceError('no_answer', result.reason);
  return result.is === 'records' && result.zoneNs ? result.values : [];
}

/** Returns the update that replaces all values of the record. */
async function replacement(host: Host, params: DnsRecordParams, { values, ttl }: RecordSet): Promise<string[]> {
  const { name, type } = params;
  const additions = values.map((value) => `update add ${name}. ${ttl ?? 0} ${type} ${forServer(type, value)}`);
  const zoneNs = await currentZoneNs(host, params);
  if (zoneNs.length === 0) return [`update delete ${name}. ${type}`, ...additions];
  // A server ignores the deletion of all NS records of a zone, and of the last one (RFC 2136, 3.4.2).
  const desired = normalised(type, values);
  const obsolete = zoneNs.filter((value) => !desired.includes(value));
  return [...additions, ...deletions(params, obsolete)];
}

async function write(host: Host, change: Write<DnsRecordParams, DnsRecordState>): Promise<void> {
  refuseIneffective(change);
  const { params, found } = change;
  // Without this prerequisite, a server silently ignores a CNAME for a name that has other records.
  const prerequisites = params.type === 'CNAME' && found.is === 'absent' ? [`prereq nxdomain ${params.name}.`] : [];
  await sendUpdate(host, params, [...prerequisites, ...(await replacement(host, params, params))]);
}

/** Returns an error if removing the declared values would leave the zone without NS records. */
async function removalError(host: Host, params: DnsRecordParams): Promise<ResourceError | undefined> {
  const zoneNs = await currentZoneNs(host, params);
  const declared = normalised(params.type, params.values);
  if (zoneNs.length === 0 || zoneNs.some((value) => !declared.includes(value))) return undefined;
  return new ResourceError('last_ns', `cannot remove the last NS records of the zone ${params.name}.`, {
    hint: "To stop managing them, apply the record once with `remove: 'keep'`, then delete it from the site.",
  });
}

async function remove(host: Host, params: DnsRecordParams): Promise<void> {
  const error = await removalError(host, params);
  if (error !== undefined) throw error;
  await sendUpdate(host, params, deletions(params, params.values));
}

async function capture(host: Host, params: DnsRecordParams): Promise<Prior> {
  const snapshot = ({ values, ttl }: RecordSet): Prior => ({
    state: { record: values.length === 0 ? null : { values: [...values], ttl } },
  });
  const result = await lookUp(host, params);
  if (result.is === 'records') return snapshot(result);
  const stored = result.is === 'occluded' ? await probeStored(host, params) : 'unknown';
  if (stored === 'unknown') throw new ResourceError('no_answer', result.reason);
  // The TTL of an occluded record cannot be read.
  return snapshot({ values: stored === 'none' ? [] : normalised(params.type, params.values), ttl: params.ttl });
}

/** Reads records with `dig` and changes them with `nsupdate`. */
export const dnsRecordProvider: Provider<DnsRecordParams, DnsRecordState> = {
  want: ({ type, values, ttl }) => ({ values: normalised(type, values), ttl, server: ANSWERS }),
  read(host, declared) {
    const unreachable = new Map<string, QueryFailure>();
    return readEach(declared, (params) => read(host, params, unreachable));
  },
  async write(host, changes) {
    for (const change of changes) await write(host, change);
  },
  foresee: async (_, change) => refuseIneffective(change),
  async affects(host, { params, going }) {
    const error = going ? await removalError(host, params) : undefined;
    return error === undefined ? [] : [predictedFailure(error.message)];
  },
  warningsAboutEdit: (before, { server, port }) =>
    before.server === server && before.port === port
      ? []
      : [
          diagnostic(
            'old_record_left',
            `the record stays on the previous server, ${before.server} port ${before.port}`,
          ),
        ],
  gone: ({ own }) => !own,
  remove,
  capture,
  async restore(host, params, { state }) {
    const previous = (state?.record as RecordSet | null | undefined) ?? { values: [], ttl: null };
    await sendUpdate(host, params, await replacement(host, params, previous));
  },
};
