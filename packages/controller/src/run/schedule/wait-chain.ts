import type { InstanceId, UseName } from '@rolecall/protocol';
import { isBarrier, useOfBarrier } from '../../plan/graph/graph.ts';
import { conflictingLock, type HeldLock } from '../../store/runs/locks.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';
import { asHolder, locksOf } from './locks.ts';

/**
 * Returns the job in this run that will settle the attempt for which a lock is retained. Returns undefined if that job
 * has ended or is not in the run.
 */
export function settlerOf(run: RunState, { site, holder, open }: HeldLock): InstanceState | undefined {
  const same = !open && site === run.created?.site ? run.instances.get(holder) : undefined;
  return same?.phase === 'ended' ? undefined : same;
}

/**
 * Returns an instance and everything that may have to run before it: its transitive dependencies, the other members of
 * their uses (which run in order), and jobs that must settle an earlier attempt. If any of these waited for the
 * instance, it would deadlock.
 */
export function waitChain(run: RunState, from: InstanceState, held: readonly HeldLock[]): ReadonlySet<InstanceId> {
  const chain = new Set<InstanceId>();
  const uses = new Set<UseName>();
  const open: InstanceId[] = [from.instance];
  for (let id = open.pop(); id !== undefined; id = open.pop()) {
    if (chain.has(id)) continue;
    chain.add(id);
    const node = run.instances.get(id);
    if (node === undefined || isBarrier(id)) open.push(...idsOf(run.instances.ofWhole(useOfBarrier(id))));
    else if (node.phase === 'waiting') {
      open.push(...node.after, ...settlersFor(run, node, held));
      if (node.job !== null || uses.has(node.use)) continue;
      uses.add(node.use);
      open.push(...idsOf(run.instances.ofUse(node.use)));
    }
  }
  return chain;
}

const idsOf = (all: readonly InstanceState[]): readonly InstanceId[] => all.map(({ instance }) => instance);

const settlersFor = (run: RunState, node: InstanceState, held: readonly HeldLock[]): readonly InstanceId[] =>
  locksOf(node).flatMap((name) => {
    const kept = conflictingLock(held, name, asHolder(run, node));
    return (kept && settlerOf(run, kept)?.instance) ?? [];
  });
