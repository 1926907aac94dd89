import type { Fault, HostName, Rollout, UseName } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import type { InstanceState } from '../state/instance-state.ts';
import { isClusterMember, isUp } from '../state/instance-status.ts';
import { wasAttempted } from '../state/preparation.ts';
import type { RunState } from '../state/state.ts';
import { migrationReason, migrationsBefore } from './reversibility.ts';

/** How far one use's rollout has come. */
export interface Progress {
  readonly rollout: Rollout;
  /** An unfinished member of the earliest unfinished batch. */
  readonly current: InstanceState | undefined;
  readonly failed: readonly InstanceState[];
  /** Whether the failures trigger `onFailure`. */
  readonly hasFailed: boolean;
  /** A canary that ended without being changed, so that the change is untested. */
  readonly missedCanary: InstanceState | undefined;
}

/** A host that was offline all along has not failed: a large fleet always has some. */
const hasFailed = ({ result, outcome, attempts }: InstanceState): boolean =>
  result === 'failed' || result === 'unknown' || outcome === 'failed' || (outcome === 'unreachable' && attempts > 0);

function progressOf(rollout: Rollout, members: readonly InstanceState[]): Progress {
  let current: InstanceState | undefined;
  let missedCanary: InstanceState | undefined;
  const failed: InstanceState[] = [];
  const isCanary = ({ batch }: InstanceState): boolean => rollout.batches[batch ?? -1]?.canary === true;
  for (const member of members) {
    if (member.batch === null) continue;
    if (hasFailed(member)) failed.push(member);
    else if (member.phase === 'ended' && !isUp(member) && isCanary(member)) missedCanary ??= member;
    if (member.phase !== 'ended' && member.batch < (current?.batch ?? Infinity)) current = member;
  }
  if (rollout.onFailure === 'continue') return { rollout, current, failed, hasFailed: false, missedCanary: undefined };
  const isOverLimit = failed.length >= rollout.maxFailed || failed.some(isCanary);
  return { rollout, current, failed, hasFailed: isOverLimit, missedCanary };
}

/** Returns the progress of each use that has batches. Takes time linear in the number of their members. */
export function progressOfRollouts({ rollouts, instances }: RunState): ReadonlyMap<UseName, Progress> {
  const batched = [...rollouts.values()].filter(({ batches }) => batches.length > 0);
  return new Map(batched.map((rollout) => [rollout.use, progressOf(rollout, instances.ofUse(rollout.use))]));
}

/** The reason that a run starts no more changes. */
export interface Stop {
  readonly fault: Fault;
  /** The uses to roll back automatically. */
  readonly rollsBack: readonly UseName[];
}

/** Returns undefined unless a rollout has reached its failure limit. That stops the whole run. */
export function stopOf(run: RunState, progress = progressOfRollouts(run)): Stop | undefined {
  const all = [...progress.values()];
  const failing = all.filter(({ hasFailed }) => hasFailed);
  const [first] = failing;
  if (first === undefined) return undefined;
  // A host without a baseline was never changed, so its failure does not trigger a rollback.
  const wanted = failing.filter(({ rollout, failed }) => rollout.onFailure === 'rollback' && failed.some(wasAttempted));
  const isTriggered = run.cancelling === 0 && wanted.some(({ rollout }) => whyIrreversible(run, rollout) === undefined);
  // Other unfinished rollouts have not been judged, and may be the real cause.
  const affected = all.filter((other) => other.rollout.onFailure === 'rollback' && isHalfDone(run, other));
  const rollsBack = isTriggered ? affected.filter(({ rollout }) => whyIrreversible(run, rollout) === undefined) : [];
  const kept = [...new Set([...(isTriggered ? affected : []), ...wanted])].flatMap(({ rollout, failed }) => {
    const why = whyIrreversible(run, rollout) ?? whyFromEarlierRun(rollout, failed);
    return why === undefined ? [] : [`${rollout.use} was not rolled back, because ${why}`];
  });
  return {
    fault: {
      code: 'rollout_stopped',
      message: stopMessage(first),
      ...(kept.length > 0 && { hint: kept.slice(0, 5).join('; ') }),
    },
    rollsBack: rollsBack.map(({ rollout }) => rollout.use),
  };
}

/** Returns the hosts that must be connected before the automatic rollback can be planned, as after a controller restart. */
export function hostsToRollBack(run: RunState): readonly HostName[] {
  const members = (stopOf(run)?.rollsBack ?? []).flatMap((use) => run.instances.ofUse(use));
  return members.filter((member) => member.wrote || isClusterMember(member)).map(({ host }) => host);
}

function stopMessage({ rollout: { use, maxFailed }, failed }: Progress): string {
  const what = failed.every(({ result }) => result === 'unknown') ? 'could not be judged' : 'failed';
  const limit = failed.length >= maxFailed ? `maxFailed: ${maxFailed}` : 'canary';
  return `rollout stopped: ${use} ${what} on ${foldNames(failed.map(({ host }) => host))} (${limit})`;
}

/** Whether the use has written to a host, and has not come up on all of those that it could reach. */
function isHalfDone({ instances }: RunState, { rollout, failed }: Progress): boolean {
  const members = instances.ofUse(rollout.use);
  const isOpen = (member: InstanceState) => member.batch !== null && !isUp(member) && member.outcome !== 'unreachable';
  return members.some(({ wrote }) => wrote) && (failed.length > 0 || members.some(isOpen));
}

/** An automatic rollback only undoes its own run. */
function whyFromEarlierRun({ judgesAgain = [] }: Rollout, failed: readonly InstanceState[]): string | undefined {
  if (judgesAgain.length === 0 || failed.some(({ wrote }) => wrote)) return undefined;
  const commands = judgesAgain.map((run) => `controller rollback ${run}`).join(', then ');
  return `an earlier run made the change. To undo it, run: ${commands}`;
}

function whyIrreversible(run: RunState, { use, irreversible }: Rollout): string | undefined {
  if (irreversible !== null) return irreversible;
  const migration = migrationsBefore(run, use).find(({ attempts }) => attempts > 0);
  return migration && migrationReason(migration);
}

/** Returns the uses whose canaries have passed, and that are waiting for `runs promote`. */
export const usesAtGate = (run: RunState): readonly UseName[] =>
  [...progressOfRollouts(run).values()].flatMap(({ rollout: { use, gateAt }, current }) =>
    gateAt !== null && !run.promoted.has(use) && (current?.batch ?? -1) >= gateAt ? [use] : [],
  );
