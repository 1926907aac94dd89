import { sharedReasons } from '../../plan/disturbance.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isDown, isLost, isMissing, isUnstaged, isUp, stopsService, wasTouched } from '../state/standing.ts';
import { RankSet } from './rank-set.ts';

type Planned = Pick<InstanceState, 'togetherOn' | 'planned'>;

/** Of a use that is sometimes changed together: what is planned for a member stops it while it runs. */
export const isStopped = ({ togetherOn, planned }: Planned): boolean =>
  togetherOn !== undefined && stopsService({ planned });

/** Of all that its members cannot be restarted for one after another, what this one is restarted for. */
export const reasonsForAll = ({ planned, togetherOn }: Planned): readonly string[] =>
  sharedReasons(planned?.changes ?? [], togetherOn);

/** Lost through this run's own work, as opposed to being offline from the start. */
const failedInRun = (member: InstanceState): boolean =>
  isLost(member) && (member.outcome === 'failed' || wasTouched(member));

/** What members of a use are counted as. */
const COUNTED = {
  notUp: (one: InstanceState) => !isUp(one),
  /** Of those behind the barrier of the use: what is gone from the site is not among them. */
  missing: (one: InstanceState) => !one.gone && isMissing(one),
  /** Missing for good. */
  broken: (one: InstanceState) => !one.gone && one.phase === 'ended' && isMissing(one),
  down: isDown,
  lost: isLost,
  failedInRun,
  /** Down through this run's own work. */
  takenDown: (member: InstanceState) =>
    member.phase === 'ended' ? failedInRun(member) : member.disturbs && isDown(member),
  finishedChanging: (member: InstanceState) => member.phase === 'ended' && wasTouched(member),
  restarting: ({ phase, disturbs }: InstanceState) =>
    disturbs && (phase === 'draining' || phase === 'drained' || phase === 'working'),
  /** It was begun, and its host is not as it should be. */
  failed: ({ phase, outcome, attempts }: InstanceState) =>
    phase === 'ended' && attempts > 0 && (outcome === 'failed' || outcome === 'unreachable'),
  /** Will be taken down, and was not yet. */
  ahead: (one: InstanceState) => (one.phase === 'waiting' || one.phase === 'staging') && one.disturbs,
  /** What it needs before any member is changed is still to be brought to its host. */
  unstaged: (one: InstanceState) => one.phase !== 'ended' && isUnstaged(one),
  /** What it needs will not be brought to its host in this run. */
  neverStaged: (one: InstanceState) => one.phase === 'ended' && isUnstaged(one),
  /** It will not be changed in this run, though it should be. */
  leftOut: (one: InstanceState) => one.phase === 'ended' && isMissing(one) && one.planned?.outcome !== 'ok',
  /** Others must be changed with it: its cluster has yet to form, or it is restarted for what all must have at the same time. */
  forAll: (one: InstanceState) => one.togetherOn !== undefined && (!one.formed || reasonsForAll(one).length > 0),
  stopped: isStopped,
} as const;

export type Counted = keyof typeof COUNTED;
const COUNTS = Object.keys(COUNTED) as readonly Counted[];

/** The members of one use in the order in which it changes them, counted by how they stand. */
export class Tally {
  readonly #members: InstanceState[];
  readonly #counts: Readonly<Record<Counted, RankSet>>;

  constructor(members: readonly InstanceState[]) {
    this.#members = [...members];
    const sets = COUNTS.map((what) => [what, new RankSet(members.length)]);
    this.#counts = Object.fromEntries(sets) as Record<Counted, RankSet>;
    for (const [rank, member] of members.entries()) this.put(rank, member);
  }

  /** One member as it is now. */
  put(rank: number, now: InstanceState): void {
    this.#members[rank] = now;
    for (const what of COUNTS) this.#counts[what].put(rank, COUNTED[what](now));
  }

  count(what: Counted): number {
    return this.#counts[what].size;
  }

  first(what: Counted): InstanceState | undefined {
    return this.#members[this.#counts[what].lowest() ?? -1];
  }

  /** Up to `most` of them, first in order first. */
  some(what: Counted, most: number): readonly InstanceState[] {
    return this.#counts[what].some(most).map((rank) => this.#members[rank] as InstanceState);
  }
}
