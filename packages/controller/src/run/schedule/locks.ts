import { type InstanceId, type LockName, type LockRequest, lockName, type RunId } from '@rolecall/protocol';
import { barrierId } from '../../plan/graph/graph.ts';
import type { Holder } from '../../store/runs/locks.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isUnstaged } from '../state/instance-status.ts';
import { awaitedInterruptions } from '../state/interruptions.ts';
import type { RunState } from '../state/state.ts';

/** Returns the lock holder. A use's members share one holder, as do a recipe's steps. Each job is its own holder. */
export const holderOf = ({ job, use, instance, step }: InstanceState): InstanceId =>
  step?.holder ?? (job === null ? barrierId(use) : instance);

/** Returns the locks that a node needs. Staging and non-disruptive changes need none, unless they are recipe steps. */
export function locksOf(node: InstanceState): readonly LockName[] {
  const needsOwn = node.job !== null || node.step !== undefined || (node.disturbs && !isUnstaged(node));
  if (!needsOwn && node.interruptions.length === 0) return [];
  return [...(needsOwn ? node.locks : []), ...interruptionLocks(node)].map((request) => lockName(request, node.host));
}

/**
 * Keeps other runs from stopping a second member of an interrupted cluster. A recipe holds its locks between steps, so
 * it must not wait for further ones.
 */
const interruptionLocks = (node: InstanceState): readonly LockRequest[] =>
  node.step !== undefined || node.soakingSince !== null
    ? []
    : awaitedInterruptions(node).map(({ site, use }) => ({ of: 'cluster', cluster: use, lock: 'maintenance', site }));

/** Whether a job started but has no known result, so it may still be running. */
export const isUnsettled = ({ job, outcome, begun }: InstanceState): boolean =>
  job !== null && (outcome === 'unknown' || (outcome === 'cancelled' && begun));

/** Whether the node is running under its locks. Such a node never waits for another lock, which rules out deadlocks. */
const isActive = ({ phase, unlocked }: InstanceState): boolean =>
  phase !== 'waiting' && phase !== 'staging' && phase !== 'ended' && !unlocked;

/** Whether the node currently holds its locks. */
export const holdsLocks = (node: InstanceState): boolean => isActive(node) || isUnsettled(node);

/**
 * Returns the active lock holders of a run. A recipe holds its locks from its first step to its last, including between
 * steps.
 */
export function holdersIn(run: RunState): ReadonlySet<InstanceId> {
  const all = run.instances.values();
  const recipes = all.some(({ phase }) => phase !== 'ended') ? all.filter(isUnderWay) : [];
  const holding = all.filter((node) => isActive(node) && locksOf(node).length > 0);
  return new Set([...holding, ...recipes].map(holderOf));
}

const isUnderWay = ({ step, phase, staged }: InstanceState): boolean =>
  step !== undefined && (phase !== 'waiting' || staged);

/** Returns the store's representation of a lock holder. */
export const asHolder = ({ created }: RunState, node: InstanceState): Holder => ({
  site: created?.site ?? '',
  run: created?.run ?? ('' as RunId),
  term: created?.term ?? 0,
  holder: holderOf(node),
  scopes: Object.fromEntries(
    [...node.locks, ...interruptionLocks(node)].flatMap((lock) =>
      lock.of === 'cluster' && lock.site ? [[lockName(lock, node.host), lock.site]] : [],
    ),
  ),
});
