import type { InstanceState } from '../state/instance-state.ts';
import { isUnstaged } from '../state/instance-status.ts';
import { isFromCommit } from '../state/intent.ts';
import type { RunState } from '../state/state.ts';
import { needsHealthCheck } from './availability.ts';
import { batch, OFFLINE } from './gates/batch.ts';
import { earlyJobFault } from './gates/early-job.ts';
import { calendar, mayBeHeld, paused } from './gates/pause.ts';
import { end, type Move } from './move.ts';
import type { RoundIndex } from './round-index.ts';

/**
 * Unattended work must not occupy its site until a window opens, so it ends and is planned again then. A run that waits for
 * a person stays, because the next one would forget its pause or its manual gate.
 */
function endsWithWindow({ run, rollouts }: RoundIndex): boolean {
  const { created, pausedBy, promoted } = run;
  if (created === null || pausedBy !== null || (created.cause === undefined && !isFromCommit(created))) return false;
  return ![...run.rollouts.values()].some(
    ({ use, gateAt }) => gateAt !== null && !promoted.has(use) && rollouts.hasBegun(use),
  );
}

/** Ends a waiting instance that a rollout will not reach. */
export function leftOut(instance: InstanceState, index: RoundIndex): Move | undefined {
  const { stop } = index.rollouts;
  if (stop !== undefined && mayBeHeld(instance, index)) {
    return end(instance, 'skipped', { code: 'rollout_stopped', message: 'the rollout was stopped' });
  }
  const closed = calendar.holds(instance, index);
  if (closed !== undefined && endsWithWindow(index))
    return end(instance, 'cancelled', { code: 'window_closed', message: closed.reason });
  const early = earlyJobFault(instance, index);
  if (early !== undefined) return end(instance, 'skipped', early);
  if (instance.batch === null) return undefined;
  const canary = index.rollouts.progressOf(instance.use)?.missedCanary;
  if (canary !== undefined) {
    const message = `the canary ${canary.instance} has status ${canary.outcome}, so the change is untested`;
    return end(instance, 'skipped', { code: 'no_canary', message });
  }
  if (!index.isGivenUp(instance.host) || batch.holds(instance, index)?.reason !== OFFLINE) return undefined;
  const message = `${instance.host} is offline and did not reconnect in time`;
  return end(instance, 'unreachable', { code: 'unreachable', message, hint: 'apply again when it reconnects' });
}

/**
 * Whether the instance is in for a wait that may take hours, so that its cluster need not be checked yet. Members that
 * are down go out of turn, which takes one check to find out.
 */
export function awaitsItsTurn(instance: InstanceState, index: RoundIndex): boolean {
  if ((paused.holds(instance, index) ?? calendar.holds(instance, index)) !== undefined) return true;
  if (batch.holds(instance, index) === undefined) return false;
  return !needsHealthCheck(instance, index) || index.healthOf(instance.use) !== undefined;
}

const soaks = ({ rollouts }: RunState, { batch, use, gone }: InstanceState): boolean =>
  batch !== null && !gone && (rollouts.get(use)?.soakMs ?? 0) > 0;

/** Whether the host's health must be recorded before the instance starts. */
export const needsBaseline = (run: RunState, instance: InstanceState): boolean =>
  soaks(run, instance) && instance.baseline === null && !isUnstaged(instance);

/** Whether an instance that has passed its probes and is back in service must now be watched. */
export const needsSoak = (run: RunState, instance: InstanceState): boolean =>
  soaks(run, instance) &&
  instance.soakingSince === null &&
  (instance.result === 'changed' || (instance.result === 'ok' && instance.unproven === true));

/** A soak is pointless once the run is cancelled, or its host is about to be rolled back. */
export function soak(instance: InstanceState, index: RoundIndex): Move {
  if (index.run.cancelling > 0 || index.rollouts.stop?.rollsBack.includes(instance.use)) {
    return end(instance, 'cancelled', { code: 'not_judged', message: 'it was changed, but its soak did not finish' });
  }
  return { do: 'soak', instance: instance.instance };
}
