import { ALL_AT_ONCE, type RunEventOf, type UseName } from '@rolecall/protocol';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';
import type { Tally } from './tally.ts';
import { sharedRestartReasons } from './tally.ts';

// Each function takes one member and the tally of its use.

/** Whether the use's members would be incompatible while only some of them have changed. */
export const mustGoTogether = ({ together, togetherOn }: InstanceState, tally: Tally | undefined): boolean =>
  together === true || (togetherOn !== undefined && (tally?.count('forAll') ?? 0) > 0);

/**
 * Whether all members change concurrently in this run, either because they must or because no running member is
 * stopped.
 */
export const areTogether = (member: InstanceState, tally: Tally | undefined): boolean =>
  mustGoTogether(member, tally) || (member.togetherOn !== undefined && (tally?.count('stopped') ?? 0) === 0);

/** Returns how many of the use's members may be down at a time in this run. */
export const mayBeDown = (member: InstanceState, tally: Tally | undefined): number =>
  areTogether(member, tally) ? ALL_AT_ONCE : member.maxUnavailable;

/** Returns a plan note for each use whose members restart together instead of one at a time. */
export const restartedTogether = ({ instances }: RunState, uses: readonly UseName[]): readonly RunEventOf<'noted'>[] =>
  uses.flatMap((use) => {
    const reasons = new Set(instances.ofUse(use).flatMap(sharedRestartReasons));
    return reasons.size === 0 ? [] : [noted(use, [...reasons])];
  });

const noted = (use: UseName, reasons: readonly string[]): RunEventOf<'noted'> => ({
  event: 'noted',
  about: use,
  note: `members restart together instead of being drained one by one, because all must have the same ${reasons.join(', ')}`,
});
