import { changesAllTogether, sharedReasons } from '@rolecall/protocol/service-change';
import { isFirstStart } from '../state/first-start.ts';
import type { InstanceState } from '../state/instance-state.ts';
import {
  followsOtherClusters,
  hasFinishedChanging,
  isChanging,
  isDown,
  isLost,
  isMissing,
  isToleratedFailure,
  isUnstaged,
  isUp,
  stopsService,
  wasTouched,
} from '../state/instance-status.ts';
import { wasAttempted } from '../state/preparation.ts';
import { RankSet } from './rank-set.ts';

type Planned = Pick<InstanceState, 'togetherOn' | 'planned'>;

/** For a use with `togetherOn`, whether the plan stops this running member. */
export const isStopped = ({ togetherOn, planned }: Planned): boolean =>
  togetherOn !== undefined && stopsService({ planned });

/** Returns the `togetherOn` resources that cause this member to restart. */
export const sharedRestartReasons = ({ planned, togetherOn }: Planned): readonly string[] =>
  sharedReasons(planned?.changes ?? [], togetherOn);

/** Lost through this run's own work, as opposed to being offline from the start. */
const failedInRun = (member: InstanceState): boolean =>
  isLost(member) && (member.outcome === 'failed' || wasTouched(member));

const hasDroppedOut = (member: InstanceState): boolean =>
  isToleratedFailure(member) || member.fault?.code === 'host_failed';

const blocksBarrier = (member: InstanceState): boolean =>
  !member.gone && member.job?.background !== true && isMissing(member) && !hasDroppedOut(member);

/** The categories in which a use's members are counted. */
const COUNTED = {
  notUp: (member: InstanceState) => !isUp(member),
  missing: blocksBarrier,
  /** Missing for the rest of the run. */
  broken: (member: InstanceState) => member.phase === 'ended' && blocksBarrier(member),
  down: isDown,
  lost: isLost,
  failedInRun,
  /** Taken down by this run. */
  takenDown: (member: InstanceState) =>
    member.phase === 'ended' ? failedInRun(member) : member.disturbs && isDown(member),
  /** Taken down by this run, and expected back. */
  changing: isChanging,
  finishedChanging: hasFinishedChanging,
  restarting: ({ phase, disturbs }: InstanceState) =>
    disturbs && (phase === 'draining' || phase === 'drained' || phase === 'working'),
  /** Started, and then failed or became unreachable. */
  failed: (member: InstanceState) =>
    (member.outcome === 'failed' || member.outcome === 'unreachable') && wasAttempted(member),
  /** Will be taken down, but has not started yet. */
  ahead: (member: InstanceState) =>
    (member.phase === 'waiting' || member.phase === 'staging') && member.disturbs && !followsOtherClusters(member),
  /** Still has to be staged. */
  unstaged: (member: InstanceState) => member.phase !== 'ended' && isUnstaged(member),
  /** Ended without being staged. */
  neverStaged: (member: InstanceState) => member.phase === 'ended' && isUnstaged(member),
  /** Needs a change that it will not get in this run. */
  leftOut: (member: InstanceState) => member.phase === 'ended' && isMissing(member) && member.planned?.outcome !== 'ok',
  /** Forces all members to change together, because the cluster has not formed or a shared resource is changing. */
  forAll: (member: InstanceState) => changesAllTogether(member, member.planned?.changes ?? []),
  stopped: isStopped,
  /** Has been applied before, or takes over a service. */
  existing: (member: InstanceState) => !isFirstStart(member),
} as const;

export type Counted = keyof typeof COUNTED;

/** Counts the members of one use by state, in rollout order. */
export class Tally {
  readonly #members: InstanceState[];
  /** Filled on first use, because a round queries only a few categories. */
  readonly #ranks = new Map<Counted, RankSet>();

  constructor(members: readonly InstanceState[]) {
    this.#members = [...members];
  }

  /** Updates one member's state. */
  put(rank: number, now: InstanceState): void {
    this.#members[rank] = now;
    for (const [category, ranks] of this.#ranks) ranks.put(rank, COUNTED[category](now));
  }

  /** The first member in rollout order. */
  get leader(): InstanceState | undefined {
    return this.#members[0];
  }

  count(category: Counted): number {
    return this.#ranksIn(category).size;
  }

  first(category: Counted): InstanceState | undefined {
    return this.#members[this.#ranksIn(category).lowest() ?? -1];
  }

  /** Returns up to `max` members of a category, in rollout order. */
  some(category: Counted, max: number): readonly InstanceState[] {
    return this.#ranksIn(category)
      .some(max)
      .map((rank) => this.#members[rank] as InstanceState);
  }

  #ranksIn(category: Counted): RankSet {
    const cached = this.#ranks.get(category);
    if (cached !== undefined) return cached;
    const ranks = new RankSet(this.#members.length);
    const matches = COUNTED[category];
    for (const [rank, member] of this.#members.entries()) ranks.put(rank, matches(member));
    this.#ranks.set(category, ranks);
    return ranks;
  }
}
