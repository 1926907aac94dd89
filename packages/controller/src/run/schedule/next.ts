import type { InstanceId, Outcome, Stage, UseName } from '@rolecall/protocol';
import { instanceId, titleOf } from '@rolecall/protocol/id-parts';
import { MAX_NAMED } from '../../plan/downtime-refusal.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isDeferred, isUnstaged } from '../state/instance-status.ts';
import { patchIn } from '../state/intent.ts';
import { awaitedInterruptions, drainsItself } from '../state/interruptions.ts';
import { probeNeed, wasRestarted } from '../state/probe-need.ts';
import { mayReturn } from '../state/side-effects.ts';
import type { RunState } from '../state/state.ts';
import { awaitsHealthCheck, blockedForGood, needsHealthCheck, skipsClusterProbe } from './availability.ts';
import { findDeadlock } from './deadlock.ts';
import { EMPTY_ENVIRONMENT, type Environment } from './environment.ts';
import { isHeld, waitReasons } from './gates/gates.ts';
import { ownClusterInterrupted } from './gates/interruption.ts';
import { lock, lockedForGood } from './gates/lock.ts';
import { awaitsClusterChecks, inTurnOrder, interruptionRefused } from './interruptions.ts';
import { applyMove, end, type Move } from './move.ts';
import { prepare } from './preparation.ts';
import { awaitsItsTurn, leftOut, needsBaseline, needsSoak, soak } from './rollout-moves.ts';
import { RoundIndex } from './round-index.ts';
import { areTogether, mustGoTogether } from './together.ts';
import { brokenFor, missingFor, openBefore } from './upstream.ts';

/** Returns every move that can be made now, in run order. Pure. */
export function nextMoves(run: RunState, environment: Environment = EMPTY_ENVIRONMENT): readonly Move[] {
  const index = new RoundIndex(run, environment);
  const moves = inTurnOrder(run.instances.values()).flatMap((instance) => {
    const move = moveOf(instance, index);
    if (move === undefined) return [];
    index.note(applyMove(instance, move));
    return [move];
  });
  if (moves.length > 0) return moves;
  const deadlock = findDeadlock(index);
  return deadlock?.instances.map((instance) => end(instance, 'failed', deadlock.fault)) ?? [];
}

function moveOf(instance: InstanceState, index: RoundIndex): Move | undefined {
  switch (instance.phase) {
    case 'waiting':
      return start(index.placed(instance), index);
    case 'asking':
      return ask(instance, index);
    case 'drained':
      return { do: 'assign', instance: instance.instance, stage: 'converge' };
    case 'proving':
      return prove(instance, index);
    case 'soaking':
      return soak(instance, index);
    case 'settled':
      return leave(instance, index);
    case 'staging':
    case 'draining':
    case 'working':
    case 'undraining':
    case 'ended':
      return undefined;
  }
}

/** Whether a step has started, in which case the `finally` steps must run. */
const hasStarted = ({ attempts }: InstanceState): boolean => attempts > 0;

/** Starts a recipe's `finally` step. It runs if any earlier step started, and survives the first cancellation. */
function startFinallyStep(instance: InstanceState, index: RoundIndex): Move | undefined {
  if (index.run.cancelling > 1) return end(instance, 'cancelled');
  if (openBefore(index, instance) !== undefined) return undefined;
  const before = index.run.instances.values().filter(({ step }) => step?.always === false);
  if (before.length > 0 && !before.some(hasStarted)) {
    return end(instance, 'skipped', { code: 'not_begun', message: 'no earlier step has started' });
  }
  return waitReasons(instance, index).length > 0 ? undefined : begin(instance, index);
}

function begin(node: InstanceState, index: RoundIndex, unlocked = false): Move {
  const { instance, host, job, interruptions } = node;
  if (job !== null) return { do: 'begin', instance, host, unlocked };
  return { do: 'assign', instance, stage: firstStage(node, index), ...(interruptions.length > 0 && { interruptions }) };
}

function checkHealth(node: InstanceState, index: RoundIndex): Move {
  const own = needsHealthCheck(node, index) ? [{ use: node.use }] : [];
  return { do: 'check health', instance: node.instance, clusters: [...own, ...node.interruptions] };
}

function start(instance: InstanceState, index: RoundIndex): Move | undefined {
  if (instance.step?.always === true) return startFinallyStep(instance, index);
  if (index.run.cancelling > 0) return end(instance, 'cancelled');
  const dropped = index.dropouts.reasonToSkip(instance);
  if (dropped?.code === 'too_many_failed') return end(instance, 'skipped', dropped);
  const broken = brokenFor(index, instance);
  if (broken !== undefined) {
    return end(instance, 'skipped', { code: 'upstream', message: brokenBy(broken, instance, index) });
  }
  // It waits for its turn, or a use whose hosts have all dropped out would release its dependents too early.
  if (dropped !== undefined)
    return missingFor(index, instance).count > 0 ? undefined : end(instance, 'skipped', dropped);
  const stopped = stoppedByFailures(instance, index);
  if (stopped !== undefined) return end(instance, 'skipped', { code: 'too_many_failed', message: stopped });
  if (instance.catalog === null && !isDeferred(instance)) {
    return end(instance, withoutCatalog(instance), instance.planned?.fault ?? null);
  }
  const ending = leftOut(instance, index);
  if (ending !== undefined) return ending;
  if (instance.catalog === null) {
    return missingFor(index, instance).count > 0 ? undefined : { do: 'work out', instance: instance.instance };
  }
  return prepare(instance, index) ?? takeTurn(instance, index);
}

function takeTurn(instance: InstanceState, index: RoundIndex): Move | undefined {
  if (awaitsItsTurn(instance, index) || ownClusterInterrupted(instance, index)) return undefined;
  if (awaitsHealthCheck(instance, index) || awaitsClusterChecks(instance, index)) {
    return missingFor(index, instance).count > 0 ? undefined : checkHealth(instance, index);
  }
  const blocked = blockedForGood(instance, index) ?? interruptionRefused(instance, index);
  if (blocked !== undefined) return end(instance, 'skipped', blocked);
  const apart = splitReason(instance, index);
  if (apart !== undefined) return end(instance, 'skipped', { code: 'not_together', message: apart });
  const lacking = unstagedReason(instance, index);
  if (lacking !== undefined) return end(instance, 'skipped', { code: 'not_staged', message: lacking });
  const locked = lockedForGood(instance, index);
  // A job that is already done needs no lock.
  const unlocked = locked !== undefined && instance.job !== null && instance.step === undefined;
  if (locked !== undefined && !unlocked) return end(instance, 'skipped', locked);
  if (isHeld(instance, index, unlocked ? lock : undefined)) return undefined;
  return needsBaseline(index.run, instance)
    ? { do: 'sample', instance: instance.instance }
    : begin(instance, index, unlocked);
}

function firstStage(instance: InstanceState, index: RoundIndex): Stage {
  if (isUnstaged(instance)) return 'stage';
  if (awaitedInterruptions(instance).length > 0) return 'drain';
  // There is no point in draining when no member stays up to take over.
  if (areTogether(instance, index.tallyOf(instance.use))) return 'converge';
  return drainsItself(instance) ? 'drain' : 'converge';
}

function brokenBy({ instance, host, outcome }: InstanceState, { gone }: InstanceState, { run }: RoundIndex): string {
  if (patchIn(run) !== undefined) return `${host} in the same cluster has status ${outcome}`;
  return `${gone ? 'dependent' : 'dependency'} ${titleOf(instance)} has status ${outcome}`;
}

/** Stops a patch run once it reaches its failure limit. */
function stoppedByFailures({ disturbs, use }: InstanceState, index: RoundIndex): string | undefined {
  const patch = patchIn(index.run);
  const tally = index.tallyOf(use);
  if (patch === undefined || !disturbs || tally === undefined || tally.count('failed') < patch.maxFailed)
    return undefined;
  const failed = tally.some('failed', MAX_NAMED).map(({ host, outcome }) => `${host} ${outcome}`);
  return `not patched: the failure limit of ${patch.maxFailed} was reached (${failed.join(', ')})`;
}

/** Members that must change together are all skipped if one of them is left out. */
function splitReason(instance: InstanceState, index: RoundIndex): string | undefined {
  const { disturbs, use } = instance;
  const tally = index.tallyOf(use);
  const other = disturbs && mustGoTogether(instance, tally) ? tally?.first('leftOut') : undefined;
  return other && `${other.instance} has status ${other.outcome}, and all members of ${use} must change together`;
}

/** A recipe changes no member if one failed to stage. Otherwise the cluster would end up with mixed versions. */
function unstagedReason({ step, parts, use }: InstanceState, index: RoundIndex): string | undefined {
  const other = step !== undefined && parts.includes('stage') ? index.tallyOf(use)?.first('neverStaged') : undefined;
  return other && `${titleOf(other.instance)} was not staged, and all members must be staged before any is changed`;
}

/** Returns the next move for a job in the `asking` phase. A job that is not done runs only with its locks. */
function ask(job: InstanceState, index: RoundIndex): Move | undefined {
  const { instance, open, step, unlocked } = job;
  if (index.run.cancelling > (step?.always === true ? 1 : 0)) return end(job, 'cancelled');
  if (!open) return { do: 'ask', instance };
  if (!unlocked) return { do: 'assign', instance, stage: 'job' };
  const locked = lockedForGood(job, index);
  if (locked !== undefined) return end(job, 'skipped', locked);
  return waitReasons(job, index).length > 0 ? undefined : begin(job, index);
}

function withoutCatalog({ planned }: InstanceState): Outcome {
  if (planned?.outcome === 'unreachable' || planned?.outcome === 'failed') return planned.outcome;
  return 'skipped';
}

function prove(instance: InstanceState, index: RoundIndex): Move {
  if (instance.drained && instance.undrainsFirst)
    return { do: 'assign', instance: instance.instance, stage: 'undrain' };
  const proof = proofOf(instance, index);
  if (proof === undefined || index.run.cancelling > 1) return leave(instance, index);
  return { do: 'prove', instance: instance.instance, ...proof };
}

/** Returns the probes that still have to pass. */
function proofOf(
  instance: InstanceState,
  index: RoundIndex,
): Omit<Extract<Move, { readonly do: 'prove' }>, 'do' | 'instance'> | undefined {
  const { job, proven } = instance;
  if (job !== null) return job.asks && !proven ? { own: true, clusterOf: [] } : undefined;
  const own = !proven && (probeNeed(index.run, instance) !== 'none' || awaitedInterruptions(instance).length > 0);
  const clusterOf = instance.clustered ? [] : clusterToProve(instance, index);
  if (own || clusterOf.length > 0) return { own, clusterOf };
  if (instance.sideEffects === undefined) return undefined;
  // Whatever may still be starting gets as long as any probe.
  return { own, clusterOf, sideEffects: true, ...(!instance.sideEffects.stopped.every(mayReturn) && { limitMs: 0 }) };
}

/**
 * Returns the members whose cluster probe must pass before this instance ends. In a formed cluster, that is the
 * instance itself if it was restarted. In a new cluster, the last member probes all of them.
 */
function clusterToProve(instance: InstanceState, index: RoundIndex): readonly InstanceId[] {
  if (!instance.parts.includes('clusterProbe')) return [];
  if (instance.formed) return wasRestarted(instance) && !skipsClusterProbe(instance, index) ? [instance.instance] : [];
  const { use } = instance;
  return index.tallyOf(use)?.count('notUp') === 1 ? wholeCluster(index.run, use) : [];
}

/** Returns every member of a use, including those finished before a resume. Empty if a limit excludes any of them. */
function wholeCluster(run: RunState, use: UseName): readonly InstanceId[] {
  const decided = run.decided.find((event) => event.use === use);
  const all =
    decided?.order.map((host) => instanceId(use, host)) ??
    run.instances.ofUse(use).flatMap(({ instance, gone }) => (gone ? [] : [instance]));
  const limited = (run.created?.limit ?? null) !== null || run.created?.intent.is === 'undo';
  return limited && all.some((id) => !run.instances.has(id)) ? [] : all;
}

function leave(instance: InstanceState, index: RoundIndex): Move {
  if (instance.drained && (instance.parts.includes('undrain') || awaitedInterruptions(instance).length > 0)) {
    return { do: 'assign', instance: instance.instance, stage: 'undrain' };
  }
  if (needsSoak(index.run, instance)) return soak(instance, index);
  return end(instance, outcomeAs(instance, index), instance.fault);
}

function outcomeAs(instance: InstanceState, index: RoundIndex): Outcome {
  const { result, gone } = instance;
  if (result === 'failed' && instance.job !== null && index.run.cancelling > 1) return 'cancelled';
  if (result === 'failed' || result === 'cancelled' || result === 'unknown') return result;
  // A second cancellation skips health checks, and an unverified change does not count as done.
  if (index.run.cancelling > 1 && proofOf(instance, index) !== undefined) return 'cancelled';
  return gone ? 'removed' : (result ?? 'ok');
}

/** Returns the outcome of a whole run, which is the worst outcome of its instances. */
export function outcomeOf(run: RunState): 'ok' | 'changed' | 'failed' | 'unreachable' | 'cancelled' {
  const outcomes = new Set(run.instances.values().map(({ outcome }) => outcome));
  if (outcomes.has('failed') || outcomes.has('unknown')) return 'failed';
  if (outcomes.has('unreachable')) return 'unreachable';
  if (outcomes.has('cancelled')) return 'cancelled';
  if (outcomes.has('skipped')) return 'failed';
  return outcomes.has('changed') || outcomes.has('removed') ? 'changed' : 'ok';
}
