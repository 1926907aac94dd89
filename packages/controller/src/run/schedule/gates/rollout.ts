import type { InstanceState } from '../../state/instance-state.ts';
import { followsOtherClusters, isUnstaged, stopsService } from '../../state/instance-status.ts';
import { allowsDowntime } from '../../state/intent.ts';
import { isRepair, otherMembersFoundDown } from '../availability.ts';
import type { RoundIndex } from '../round-index.ts';
import { mayBeDown } from '../together.ts';
import type { Gate, Obstruction } from './gate.ts';

/**
 * Takes cluster members down in the cluster's order, and never more at a time than it allows. A member counts as down
 * if it has failed, is offline or is unhealthy, whether or not it is part of the run.
 */
export const rollout: Gate = {
  name: 'order',
  holds(instance, index) {
    // Staging causes no downtime.
    if (!instance.disturbs || isUnstaged(instance)) return undefined;
    if (index.startingTogether.has(instance.use)) return founder(instance, index);
    if (isRepair(instance, index)) return otherRestart(instance, index);
    return tooManyDown(instance, index) ?? earlierMember(instance, index);
  },
};

/** If the role has an order of its own, the others may need its first member. */
function founder({ use, instance, parts }: InstanceState, index: RoundIndex): Obstruction | undefined {
  const first = parts.includes('order') ? index.tallyOf(use)?.leader : undefined;
  if (first === undefined || first.instance === instance || first.phase === 'ended') return undefined;
  return { reason: `${first.instance} goes first`, by: first.instance };
}

/**
 * A repair does not wait for the probes of other repairs, which may need a quorum. If its service still runs, it does
 * wait for their restarts, in case the member serves despite its probe.
 */
function otherRestart(instance: InstanceState, index: RoundIndex): Obstruction | undefined {
  const tally = index.tallyOf(instance.use);
  if (!stopsService(instance) || (tally?.count('restarting') ?? 0) < instance.maxUnavailable) return undefined;
  const other = tally?.first('restarting')?.instance;
  return { reason: `${other} is being restarted`, by: other };
}

function tooManyDown(instance: InstanceState, index: RoundIndex): Obstruction | undefined {
  const tally = index.tallyOf(instance.use);
  const max = mayBeDown(instance, tally);
  const counted = allowsDowntime(index.run) ? 'takenDown' : 'down';
  const offline = allowsDowntime(index.run) ? [] : index.awayBeside(instance);
  const found = otherMembersFoundDown(instance, index);
  const inRun = (tally?.count(counted) ?? 0) + offline.length;
  if (inRun + found.length < max) return undefined;
  const external = offline.length + found.length > 0;
  if (inRun < max) return { reason: `${found[0]?.reason}, and only ${max} may be down at once`, external };
  const by = (tally?.first(counted) ?? offline[0])?.instance;
  return { reason: `${by} is down or being changed (maxUnavailable: ${max})`, by, external };
}

function earlierMember(instance: InstanceState, index: RoundIndex): Obstruction | undefined {
  if (followsOtherClusters(instance)) return undefined;
  // Batches replace the order of the host list, but not an order that the role has chosen.
  if (instance.batch !== null && !instance.parts.includes('order')) return undefined;
  const before = index.tallyOf(instance.use)?.first('ahead');
  if (before === undefined || before.position >= instance.position) return undefined;
  // If several members may be down at a time, this one can start right after the other without waiting for it to end.
  const overlaps = mayBeDown(instance, index.tallyOf(instance.use)) > 1;
  return { reason: `${before.instance} ${overlaps ? 'has not started yet' : 'goes first'}`, by: before.instance };
}
