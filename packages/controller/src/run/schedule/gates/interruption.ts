import type { InstanceState } from '../../state/instance-state.ts';
import { isUnstaged } from '../../state/instance-status.ts';
import { changeInProgress, unavailableOthers } from '../interruptions.ts';
import type { RoundIndex } from '../round-index.ts';
import type { Gate, Obstruction } from './gate.ts';

/** Holds a reboot, or a restart of another role's service, until every affected cluster can spare its member. */
export const interruption: Gate = {
  name: 'cluster',
  holds(instance, index) {
    for (const cluster of instance.interruptions) {
      const { use, maxUnavailable: max } = cluster;
      const by = changeInProgress(instance, cluster, index)?.instance;
      if (by !== undefined) return { reason: `${by} has a member of ${use} down (maxUnavailable: ${max})`, by };
      const reasons = unavailableOthers(instance, cluster, index);
      if (reasons.length >= max)
        return { reason: `${reasons[0]}, and only ${max} of ${use} may be down at once`, external: true };
    }
    return ownClusterInterrupted(instance, index);
  },
};

/** A member is neither changed nor probed while another role has a member of its cluster down. */
export function ownClusterInterrupted(member: InstanceState, index: RoundIndex): Obstruction | undefined {
  if (!(member.disturbs || member.unproven === true) || isUnstaged(member)) return undefined;
  const [by] = index.interruptions.of({ site: index.site, use: member.use }).active.keys();
  return by && { reason: `${by} has a member of ${member.use} down`, by };
}
