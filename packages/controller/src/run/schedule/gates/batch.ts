import type { InstanceState } from '../../state/instance-state.ts';
import { isClusterMember, isDown, isUnstaged } from '../../state/instance-status.ts';
import { isRepair } from '../availability.ts';
import { mayRepair } from '../interruptions.ts';
import type { RoundIndex } from '../round-index.ts';
import type { Gate } from './gate.ts';

/** Holds a member until all earlier batches have ended and its manual gate is open. Then waits for its host to connect. */
export const batch: Gate = {
  name: 'batch',
  holds(instance, index) {
    const progress = instance.batch === null ? undefined : index.rollouts.progressOf(instance.use);
    if (progress === undefined || instance.batch === null) return undefined;
    const { current, rollout } = progress;
    if (!goesOutOfTurn(instance, index)) {
      if (current?.batch != null && current.batch < instance.batch) {
        const what = rollout.batches[current.batch]?.canary ? 'the canary' : `batch ${current.batch + 1}`;
        return { reason: `${current.instance} goes first (${what})`, by: current.instance };
      }
      if (rollout.gateAt !== null && instance.batch >= rollout.gateAt && !index.run.promoted.has(instance.use)) {
        const reason = `the first hosts have passed; continue with: controller runs promote ${index.run.created?.run}`;
        return { reason, external: true };
      }
    }
    // Work for an offline host would start whenever it returns, even after the rollout has stopped.
    return index.isAway(instance.host) ? { reason: OFFLINE, external: true } : undefined;
  },
};

export const OFFLINE = 'waiting for the host to reconnect';

/**
 * Staging changes nothing that runs. A cluster member that is already down must not wait either, because its cluster
 * allows no other member to stop until it is back.
 */
const goesOutOfTurn = (member: InstanceState, index: RoundIndex): boolean =>
  isUnstaged(member) ||
  member.interruptions.some((cluster) => mayRepair(member, cluster, index)) ||
  (isClusterMember(member) && (isDown(member) || isRepair(member, index)));
