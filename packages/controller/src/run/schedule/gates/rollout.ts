import type { InstanceState } from '../../state/instance-state.ts';
import { allowsDowntime } from '../../state/intent.ts';
import { isUnstaged, stopsService } from '../../state/standing.ts';
import { foundDownBeside, isRepair } from '../availability.ts';
import type { RoundIndex } from '../round-index.ts';
import { mayBeDown } from '../together.ts';
import type { Gate, Obstruction } from './gate.ts';

/**
 * Members of a cluster that will be taken down go in its order, and never more of them are down at once than it allows.
 * A member counts as down if it failed, is offline or is unhealthy, whether or not it is part of the run.
 */
export const rollout: Gate = {
  name: 'order',
  holds(instance, index) {
    // Staging disturbs nobody.
    if (!instance.disturbs || isUnstaged(instance)) return undefined;
    if (isRepair(instance, index)) return otherRestart(instance, index);
    return tooManyDown(instance, index) ?? earlierMember(instance, index);
  },
};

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
  const away = allowsDowntime(index.run) ? [] : index.awayBeside(instance);
  const found = foundDownBeside(instance, index);
  const inRun = (tally?.count(counted) ?? 0) + away.length;
  if (inRun + found.length < max) return undefined;
  const external = away.length + found.length > 0;
  if (inRun < max) return { reason: `${found[0]?.reason}, and only ${max} may be down at once`, external };
  const by = (tally?.first(counted) ?? away[0])?.instance;
  return { reason: `${by} is down or being changed, and only ${max} may be at once`, by, external };
}

function earlierMember(instance: InstanceState, index: RoundIndex): Obstruction | undefined {
  const before = index.tallyOf(instance.use)?.first('ahead');
  if (before === undefined || before.position >= instance.position) return undefined;
  // If several may be down at once, this member may start right after the other, without waiting for its end.
  const overlaps = mayBeDown(instance, index.tallyOf(instance.use)) > 1;
  return { reason: `${before.instance} ${overlaps ? 'has not started yet' : 'goes first'}`, by: before.instance };
}
