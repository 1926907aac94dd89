import { agreed, founder, type Host, type Moving, moving, refuse, replicasFirst, valuesByHost } from '@rolecall/roles';
import type { State } from './answers.ts';
import { memoryLimit } from './memory.ts';
import type { Observed, View, Wanted } from './observed.ts';
import { refuseRebuiltPrimary, survivingData } from './rebuilt.ts';
import { dataAddress, refuseForeign, refuseOwnData } from './taking-over.ts';

export interface Decision {
  /** The address of the primary. */
  readonly primary: string;
  /** Whether the sentinels of a running cluster said so; else it is what the site's record says. */
  readonly live: boolean;
  /** Every host was rebuilt, and the cluster starts again from the data on the primary's disk. */
  readonly rebuilt?: true;
  /** What a server may hold, bytes, where the site leaves it open; 0 is no limit. */
  readonly maxMemory?: number;
}

const noMajority = (message: string): never => refuse(message, 'no_majority');

/** Wishes that no cluster of this size can keep. */
function checkWanted({ quorum, minReplicas }: Wanted, members: number): void {
  if (quorum > members) refuse(`sentinel.quorum is ${quorum}, and there are ${members} sentinels`, 'bad_params');
  if (members > 1 && quorum === members) {
    refuse(
      `sentinel.quorum is ${quorum} of ${members}, so no failover is possible with one host down: set ${members - 1} or less`,
    );
  }
  const spare = Math.max(0, members - 2);
  if (minReplicas > spare) {
    refuse(
      `minReplicas is ${minReplicas}, and of ${members} members one is the primary and one may be down: ${spare} at most`,
      'bad_params',
    );
  }
}

const missing = (peers: readonly Host[], there: readonly string[]): string =>
  peers
    .flatMap(({ name }) => (there.includes(name) ? [] : [name]))
    .sort()
    .join(', ');

/** A cluster whose sentinels cannot choose a primary is left alone: whatever is stopped then, nobody takes over. */
function checkMajority({ peers }: View, { primary, watched, server }: Observed): void {
  const there = valuesByHost(primary).map(([host]) => host);
  const [running] = valuesByHost(server);
  if (there.length === 0 && running !== undefined && peers.length > 1) {
    noMajority(
      `no sentinel answers while Redis runs on ${running[0]}, so nothing is changed: start redis-sentinel first`,
    );
  }
  const all = Math.max(there.length, ...valuesByHost(watched).map(([, { sentinels }]) => (sentinels ?? 0) + 1));
  // Who is about to leave is not asked any more, and is not silent.
  const silent = Math.min(all, peers.length) - there.length;
  if (there.length > 0 && there.length <= silent) {
    noMajority(
      `${silent} of ${all} sentinels do not answer (${missing(peers, there)}), so the majority is lost and nothing is changed: start redis-sentinel there`,
    );
  }
}

/** Two that say so, or one that is about to leave: whatever follows from that would be wrong in a moment. */
function checkPrimary({ peers }: View, known: string | undefined, { server, primary }: Observed): void {
  const watching = new Set(valuesByHost(primary).map(([host]) => host));
  const isKnown = (host: string) => peers.some(({ name, address }) => name === host && address === known);
  // A server beside which no sentinel watches, such as a fresh package starts, is about to join.
  const primaries = valuesByHost(server).flatMap(([host, { role }]) =>
    role === 'master' && (watching.has(host) || isKnown(host)) ? [host] : [],
  );
  const [one, other] = primaries;
  if (other !== undefined) {
    noMajority(`${one} and ${other} both say that they are primary: a failover is under way; try again in a minute`);
  }
  if (known === undefined || peers.some(({ address }) => address === known)) return;
  const moved = peers.find(({ name }) => name === one);
  if (moved !== undefined) {
    noMajority(
      `the sentinels know the primary as ${known}, and ${one} is it with the address ${moved.address}: a member's address cannot change, so give it ${known} back, or move the member to another host`,
    );
  }
  noMajority(
    `the primary is ${known}, which is no host of this use: put it back, and hand its part on first with redis-member hand-over`,
  );
}

/** The live cluster decides who is primary; where none answers, the host that has data, or the founder that was recorded or is chosen now. */
export function decide(view: View & { readonly answers: Observed; readonly wanted: Wanted }): Decision {
  const { answers, peers, record, wanted } = view;
  const formed = record?.formed === true;
  checkWanted(wanted, peers.length);
  const limit = memoryLimit(answers, wanted.maxMemory);
  if (formed) checkMajority(view, answers);
  const live = valuesByHost(answers.primary).length > 0;
  const known = agreed(answers.primary);
  if (live && known === undefined) {
    noMajority('the sentinels name different primaries: a failover is under way; try again in a minute');
  }
  if (live && formed) refuseOwnData({ peers, answers }, known);
  if (live && formed) checkPrimary(view, known, answers);
  if (live && formed) refuseRebuiltPrimary(view, known);
  const rebuilt = formed && !live ? survivingData(view) : undefined;
  if (!formed) refuseForeign(view, wanted);
  const recorded = peers.find(({ name }) => name === record?.founder) ?? founder(peers);
  const primary = known ?? (formed ? rebuilt : dataAddress(view)) ?? recorded.address;
  return {
    primary,
    live,
    ...(rebuilt === undefined ? {} : { rebuilt: true }),
    ...(limit === undefined ? {} : { maxMemory: limit }),
  };
}

/** A running cluster changes its primary last; one that is founded, or that is all down, starts with it. */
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
 * Whom a server without a configuration follows at its first start; nobody where it founds the cluster. A host that was rebuilt
 * while all others are down follows one of them: it has nothing to give, and a cluster is never founded twice.
 */
export function follows(
  host: Host,
  { peers, record, decided }: View & { readonly decided: Decision },
): string | undefined {
  if (host.address !== decided.primary) return decided.primary;
  const founded = record?.formed === true && !decided.live && decided.rebuilt !== true;
  return founded ? peers.find(({ name }) => name !== host.name)?.address : undefined;
}

/** So much a replica may be behind its primary: what a busy cluster writes while all are asked. */
export const MAX_BEHIND = 2 ** 20;

/** What moves later counts for more than all that moved before it: its own data, then the primary's snapshot, the copy of that, and reading it. */
const STAGE = 2 ** 48;

const share = ({ done, of }: State['copy']): string => {
  const mebibytes = (bytes: number) => Math.floor(bytes / 2 ** 20);
  return of > 0 ? `${mebibytes(done)} of ${mebibytes(of)} MiB` : `${mebibytes(done)} MiB`;
};

/** What a member is busy with, and how far it is. */
function onItsWay({ role, syncing, saving, copy, loading, link, unsynced }: State): Moving | undefined {
  if (link === 'up' && unsynced !== undefined) return moving('it writes its first copy to disk', STAGE * 4 + unsynced);
  const from = syncing ? STAGE * 3 : 0;
  if (loading !== null) return moving(`it reads its data: ${share(loading)}`, from + loading.done);
  // A copy cannot begin before the primary has finished a snapshot of its own.
  const isQueued = link !== 'up' && saving >= 0;
  if (role !== 'slave' || !(syncing || isQueued)) return undefined;
  const written = Math.max(0, saving);
  // The primary may send while it writes, and what it sends arrives in large pieces.
  if (copy.done > 0)
    return moving(`it gets its data from the primary: ${share(copy)}`, STAGE * 2 + copy.done + written);
  return moving(
    saving < 0
      ? 'it waits for a copy of the data'
      : `it waits for a copy of the data, which the primary has been writing for ${saving} s`,
    STAGE + written,
  );
}

/** Whether a replica has its part: it is linked, has all data and is in step. */
function inStep({ link, behind, primary }: State): boolean | string {
  if (link !== 'up') return `its link to ${primary || 'the primary'} is down`;
  return behind <= MAX_BEHIND || `it is ${behind} bytes behind ${primary}`;
}

/**
 * Whether a member's state shows a whole cluster: a replica is in step, the primary has all replicas that there are, and the sentinels
 * could choose another one. While a cluster is founded its primary cannot have replicas yet, and where all were down nobody can be first.
 */
export function whole(
  state: State | undefined,
  { host, peers, record, decided }: View & { readonly host: Host; readonly decided: Decision },
): boolean | string | Moving {
  if (state === undefined) return 'the server does not say how it replicates';
  const busy = onItsWay(state);
  if (busy !== undefined) return busy;
  const formed = record?.formed === true;
  if (formed && !decided.live) return true;
  if (formed && state.role === 'master' && state.primary !== host.address) {
    return `it says that it is primary, and its sentinel names ${state.primary || 'nobody'}`;
  }
  const own = state.role === 'slave' ? inStep(state) : true;
  // Of a single server those that left may still be known to its sentinel.
  if (!formed || own !== true || peers.length === 1) return own;
  const wanted = Math.min(peers.length - 1, state.replicas);
  if (state.online < wanted) return `${state.online} of ${wanted} replicas are in step with ${state.primary}`;
  return state.quorum.startsWith('OK') || `its sentinel says: ${state.quorum || 'nothing'}`;
}
