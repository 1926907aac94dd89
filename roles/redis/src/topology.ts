import {
  agreed,
  bootstrapNode,
  type Host,
  inProgress,
  type Progress,
  refuse,
  replicasFirst,
  valuesByHost,
} from '@rolecall/roles';
import type { State } from './answers.ts';
import { ENGINES } from './engines.ts';
import { memoryLimit } from './memory.ts';
import type { MismatchDecision } from './mismatch.ts';
import type { ModuleDecision } from './modules.ts';
import type { Observed, TopologyParams, View } from './observed.ts';
import { refuseRebuiltPrimary, survivingData } from './rebuilt.ts';
import { dataAddress, refuseForeign, refuseOwnData } from './take-over.ts';
import type { UpgradeDecision } from './upgrades.ts';
import type { VersionDecision } from './versions.ts';

export interface Decision extends VersionDecision, UpgradeDecision, ModuleDecision, MismatchDecision {
  /** Address of the primary. */
  readonly primary: string;
  /** True if this comes from the sentinels of a running cluster, and false if it comes from the site's record. */
  readonly live: boolean;
  /** Set if every host was rebuilt, and the cluster restarts from the data on the primary's disk. */
  readonly rebuilt?: true;
  /** Memory limit in bytes, if the site sets none. 0 means unlimited. */
  readonly maxMemory?: number;
}

const noMajority = (message: string): never => refuse(message, 'no_majority');

export const STANDALONE_ADVICE =
  'To use another host, take a backup if you still can, and apply the site once without this role. Then assign the role to the new host, and restore the backup with --site';

/** Rejects a quorum or replica count that a cluster of this size cannot satisfy. */
function checkWanted({ quorum, minReplicas }: TopologyParams, members: number, isFormed: boolean): void {
  // The plan to move a standalone server has two members, and this runs before the recipe can refuse it.
  if (isFormed && members === 2 && (quorum > 1 || minReplicas > 0))
    refuse(
      `two members tolerate no failure, so a standalone Redis cannot be moved or get just one replica. ${STANDALONE_ADVICE}`,
    );
  if (quorum > members) refuse(`sentinel.quorum is ${quorum}, but there are only ${members} sentinels`, 'bad_params');
  if (members > 1 && quorum === members) {
    refuse(
      `sentinel.quorum is ${quorum} of ${members}, so no failover is possible with one host down: set ${members - 1} or less`,
    );
  }
  const spare = Math.max(0, members - 2);
  if (minReplicas > spare) {
    refuse(
      `minReplicas is ${minReplicas}, but must be at most ${spare}: of ${members} members, one is the primary and one may be down`,
      'bad_params',
    );
  }
}

const missing = (peers: readonly Host[], responding: readonly string[]): string =>
  peers
    .flatMap(({ name }) => (responding.includes(name) ? [] : [name]))
    .sort()
    .join(', ');

/** Rejects changes while the sentinels cannot elect a primary, because no failover would be possible. */
function checkMajority({ peers, engine = 'redis' }: View, { primary, watched, server }: Observed): void {
  const responding = valuesByHost(primary).map(([host]) => host);
  const [running] = valuesByHost(server);
  if (responding.length === 0 && running !== undefined && peers.length > 1) {
    noMajority(
      `${ENGINES[engine].title} is running on ${running[0]}, but no sentinel is responding, so nothing was changed: start ${engine}-sentinel first`,
    );
  }
  const all = Math.max(responding.length, ...valuesByHost(watched).map(([, { sentinels }]) => (sentinels ?? 0) + 1));
  // Departing members are no longer queried, so do not count them as unresponsive.
  const silent = Math.min(all, peers.length) - responding.length;
  if (responding.length > 0 && responding.length <= silent) {
    noMajority(
      `the sentinels have lost their majority: ${silent} of ${all} are not responding (${missing(peers, responding)}). ` +
        `Nothing was changed. Start ${engine}-sentinel on those hosts`,
    );
  }
}

/** Rejects two primaries, or a primary that is not in the site, because any plan based on that would soon be wrong. */
function checkPrimary(
  { peers, engine = 'redis' }: View,
  known: string | undefined,
  { server, primary }: Observed,
): void {
  const watching = new Set(valuesByHost(primary).map(([host]) => host));
  const isKnown = (host: string) => peers.some(({ name, address }) => name === host && address === known);
  // Ignore a server without a sentinel, such as one started by a fresh package. It is about to join.
  const primaries = valuesByHost(server).flatMap(([host, { role }]) =>
    role === 'master' && (watching.has(host) || isKnown(host)) ? [host] : [],
  );
  const [first, second] = primaries;
  if (second !== undefined) {
    noMajority(`${first} and ${second} both claim to be the primary: a failover is in progress, try again in a minute`);
  }
  if (known === undefined || peers.some(({ address }) => address === known)) return;
  const moved = peers.find(({ name }) => name === first);
  if (moved !== undefined) {
    noMajority(
      `the sentinels know the primary as ${known}, but the primary ${first} now has the address ${moved.address}. ` +
        `A member's address cannot change: restore ${known}, or move the member to another host`,
    );
  }
  noMajority(
    `the primary ${known} is not one of this cluster's hosts in the site: add it back, and fail over first with ${engine}-member hand-over`,
  );
}

/**
 * Determines the primary from the live cluster. If no sentinel responds, it is the host with data, or else the recorded
 * or newly chosen bootstrap node.
 */
export function decide(view: View & { readonly answers: Observed; readonly wanted: TopologyParams }): Decision {
  const { answers, peers, record, wanted } = view;
  const formed = record?.formed === true;
  checkWanted(wanted, peers.length, formed);
  const limit = memoryLimit(answers, wanted.maxMemory);
  if (formed) checkMajority(view, answers);
  const live = valuesByHost(answers.primary).length > 0;
  const known = agreed(answers.primary);
  if (live && known === undefined) {
    noMajority('the sentinels disagree about the primary: a failover is in progress, try again in a minute');
  }
  if (live && formed) refuseOwnData(view, known);
  if (live && formed) checkPrimary(view, known, answers);
  if (live && formed) refuseRebuiltPrimary(view, known);
  const rebuilt = formed && !live ? survivingData(view) : undefined;
  if (!formed) refuseForeign(view, wanted);
  const recorded = peers.find(({ name }) => name === record?.founder) ?? bootstrapNode(peers);
  const primary = known ?? (formed ? rebuilt : dataAddress(view)) ?? recorded.address;
  return {
    primary,
    live,
    ...(rebuilt === undefined ? {} : { rebuilt: true }),
    ...(limit === undefined ? {} : { maxMemory: limit }),
  };
}

/** Orders the rollout. The primary is last in a running cluster, and first in one that is new or completely down. */
export function order({
  peers,
  record,
  decided,
  instances,
}: View & { readonly decided: Decision; readonly instances: readonly string[] }): readonly string[] {
  const primary = peers.find(({ address }) => address === decided.primary)?.name ?? '';
  if (record?.formed === true && decided.live) return replicasFirst(instances, primary);
  return instances.toSorted((a, b) => Number(b === primary) - Number(a === primary));
}

/**
 * Returns the address that an unconfigured server replicates from on its first start, or undefined if it bootstraps the
 * cluster. A host that was rebuilt while all others are down follows one of them, because it has no data and a cluster
 * is never bootstrapped twice.
 */
export function replicationSource(
  host: Host,
  { peers, record, decided }: View & { readonly decided: Decision },
): string | undefined {
  if (host.address !== decided.primary) return decided.primary;
  const founded = record?.formed === true && !decided.live && decided.rebuilt !== true;
  return founded ? peers.find(({ name }) => name !== host.name)?.address : undefined;
}

/**
 * Maximum replication lag in bytes. It allows for the writes that a busy cluster makes while all members are queried.
 */
export const MAX_LAG_BYTES = 2 ** 20;

/**
 * Offset between phases, so that progress always increases: loading local data, the primary's snapshot, the transfer,
 * and loading the copy.
 */
const STAGE = 2 ** 48;

const formatProgress = ({ done, of }: State['copy']): string => {
  const mebibytes = (bytes: number) => Math.floor(bytes / 2 ** 20);
  return of > 0 ? `${mebibytes(done)} of ${mebibytes(of)} MiB` : `${mebibytes(done)} MiB`;
};

/** Returns a member's current loading or sync phase with its progress, or undefined if it is idle. */
function syncProgress({ role, syncing, saving, copy, loading, link, unsynced }: State): Progress | undefined {
  if (link === 'up' && unsynced !== undefined)
    return inProgress('it is writing its initial sync to disk', STAGE * 4 + unsynced);
  const from = syncing ? STAGE * 3 : 0;
  if (loading !== null) return inProgress(`it is loading its data: ${formatProgress(loading)}`, from + loading.done);
  // A full sync cannot start until the primary has finished its own snapshot.
  const isQueued = link !== 'up' && saving >= 0;
  if (role !== 'slave' || !(syncing || isQueued)) return undefined;
  const written = Math.max(0, saving);
  // The primary may send while it writes, and the data arrives in large chunks.
  if (copy.done > 0)
    return inProgress(`it is syncing from the primary: ${formatProgress(copy)}`, STAGE * 2 + copy.done + written);
  return inProgress(
    saving < 0
      ? 'it is waiting for a full sync'
      : `it is waiting for a snapshot that the primary has been writing for ${saving} s`,
    STAGE + written,
  );
}

/** Returns true if a replica is connected and caught up, or else the reason. */
function isInSync({ link, behind, primary }: State): boolean | string {
  if (link !== 'up') return `its link to ${primary || 'the primary'} is down`;
  return behind <= MAX_LAG_BYTES || `it is ${behind} bytes behind ${primary}`;
}

/**
 * Checks cluster health from one member's state: a replica is in sync, the primary has all known replicas, and the
 * sentinels could fail over. This is relaxed while the cluster is forming or was completely down, since some member has
 * to start first.
 */
export function checkRedisHealth(
  state: State | undefined,
  { host, peers, record, decided }: View & { readonly host: Host; readonly decided: Decision },
): boolean | string | Progress {
  if (state === undefined) return 'the server did not report its replication state';
  const busy = syncProgress(state);
  if (busy !== undefined) return busy;
  const formed = record?.formed === true;
  if (formed && !decided.live) return true;
  if (formed && state.role === 'master' && state.primary !== host.address) {
    return `it claims to be the primary, but its sentinel reports ${state.primary || 'none'}`;
  }
  const own = state.role === 'slave' ? isInSync(state) : true;
  // A single server's sentinel may still remember departed members.
  if (!formed || own !== true || peers.length === 1) return own;
  const wanted = Math.min(peers.length - 1, state.replicas);
  if (state.online < wanted) return `${state.online} of ${wanted} replicas are in sync with ${state.primary}`;
  return state.quorum.startsWith('OK') || `its sentinel reports: ${state.quorum || 'nothing'}`;
}
