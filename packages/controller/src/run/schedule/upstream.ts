import type { InstanceId } from '@rolecall/protocol';
import { jobOf } from '@rolecall/protocol/id-parts';
import { isBarrier, useOfBarrier } from '../../plan/graph/graph.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isMissing } from '../state/instance-status.ts';
import type { RunState } from '../state/state.ts';
import type { RoundIndex } from './round-index.ts';
import type { Tally } from './tally.ts';

/** Returns an instance's dependencies, with barriers expanded into their members. */
export const upstreamOf = ({ instances }: RunState, { after }: InstanceState): readonly InstanceState[] =>
  after.flatMap((id) =>
    isBarrier(id) ? instances.ofWhole(useOfBarrier(id)).filter(({ gone }) => !gone) : (instances.get(id) ?? []),
  );

type Dependent = Pick<InstanceState, 'use' | 'after'>;

/** A use that starts early passes its dependencies on, because it is of no use to others until they are up too. */
function dependenciesOf(index: RoundIndex, { use, after }: Dependent): readonly InstanceId[] {
  if (index.startingEarly.size === 0) return after;
  const inherited = after.flatMap((id) => {
    const other = useOfBarrier(id);
    const member = other !== use && index.startingEarly.has(other) && index.tallyOf(other)?.leader;
    return member ? dependenciesOf(index, member) : [];
  });
  return [...new Set([...after, ...inherited])];
}

/**
 * Returns the number of an instance's dependencies that are not up, and the first of them. Instances outside the run
 * count as up.
 */
export function missingFor(
  index: RoundIndex,
  node: Dependent,
): { readonly count: number; readonly first: InstanceState | undefined } {
  let count = 0;
  let first: InstanceState | undefined;
  for (const id of dependenciesOf(index, node)) {
    const tally = membersBehind(index, id);
    const other = tally === undefined ? oneMissing(index, id) : tally.first('missing');
    count += tally?.count('missing') ?? (other === undefined ? 0 : 1);
    first ??= other;
  }
  return { count, first };
}

/** Returns the first predecessor of a `finally` step that has not ended yet, with any outcome. */
export const openBefore = (index: RoundIndex, { after }: InstanceState): InstanceState | undefined =>
  after.flatMap((id) => index.get(id) ?? []).find(({ phase }) => phase !== 'ended');

/** Returns the first dependency that can no longer come up in this run. */
export function brokenFor(index: RoundIndex, node: InstanceState): InstanceState | undefined {
  for (const id of dependenciesOf(index, node)) {
    const tally = membersBehind(index, id);
    const other = tally === undefined ? oneMissing(index, id) : tally.first('broken');
    if (other?.phase === 'ended') return other;
  }
  return undefined;
}

/**
 * Returns the members that a barrier represents. A job that is not in the run yet also maps to its use's members,
 * because a deferred use's jobs are added only once its members are resolved.
 */
const membersBehind = (index: RoundIndex, id: InstanceState['instance']): Tally | undefined =>
  index.behind(id) ??
  (jobOf(id) !== undefined && index.get(id) === undefined ? index.tallyOf(useOfBarrier(id)) : undefined);

function oneMissing(index: RoundIndex, id: InstanceState['instance']): InstanceState | undefined {
  const other = isBarrier(id) ? undefined : index.get(id);
  return other !== undefined && isMissing(other) ? other : undefined;
}
