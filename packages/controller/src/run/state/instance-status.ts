import { ALL_AT_ONCE, type RunEventOf } from '@rolecall/protocol';
import { isProgramRuntime } from '@rolecall/protocol/host-programs';
import { succeeded } from '@rolecall/protocol/run-result';
import { disturbanceOf } from '../../plan/changes/disturbance.ts';
import type { InstanceState } from './instance-state.ts';
import { progressOf } from './interruptions.ts';

/** Whether the instance ended successfully: it is up and its outputs are usable, or it was removed as planned. */
export const isUp = ({ outcome }: InstanceState): boolean => succeeded(outcome);

/**
 * Whether the host is offline but needs no change. Its last outputs are still valid, so dependents need not wait for
 * it.
 */
export const leftAsItWas = ({ outcome, planned, catalog, applied }: InstanceState): boolean =>
  outcome === 'unreachable' &&
  (planned?.outcome === 'ok' || (planned?.outcome === 'unreachable' && catalog !== null && catalog === applied));

/** Whether the instance has failed in a use that lets the other hosts continue. */
export const isToleratedFailure = ({ mayFail, outcome }: InstanceState): boolean =>
  mayFail !== undefined && (outcome === 'failed' || outcome === 'unreachable');

/** Whether the instance blocks its dependents, for now or for the rest of the run. */
export const isMissing = (node: InstanceState): boolean => !isUp(node) && !leftAsItWas(node);

/** Whether the host is working on an assignment for this instance. */
export const isWorking = ({ phase }: InstanceState): boolean =>
  phase === 'staging' || phase === 'draining' || phase === 'working' || phase === 'undraining';

/**
 * Whether the instance has exclusive use of its host. It keeps it until whatever it drained or interrupted is back in
 * service. A job keeps it until it ends.
 */
export const holdsHost = (node: InstanceState): boolean =>
  isWorking(node) ||
  node.interruptions.some((interruption) => progressOf(node, interruption) === 'active') ||
  ((node.drained || (node.job !== null && node.phase !== 'waiting')) && node.phase !== 'ended');

/** Whether applying the planned changes may take the instance down. */
export const mayDisturb = ({ outcome, changes }: RunEventOf<'planned'>): boolean =>
  outcome === 'changed' && changes.some((change) => disturbanceOf(change) !== undefined);

/** Whether the instance must still be staged before any member of its use changes. */
export const isUnstaged = ({ parts, gone, staged, planned, catalog }: InstanceState): boolean =>
  !staged && !gone && catalog !== null && planned?.outcome !== 'ok' && parts.includes('stage');

/** Whether the plan stops or restarts something that is running. */
export const stopsService = ({ planned }: Pick<InstanceState, 'planned'>): boolean =>
  (planned?.changes ?? []).some((change) => disturbanceOf(change) === 'stops');

/** Whether work other than staging was assigned to the member's host. */
export const hasBegunChange = (member: InstanceState): boolean =>
  member.attempts > (member.staged || isUnstaged(member) ? 1 : 0);

/** Whether a change that may take the member down was assigned to its host. Staging does not count. */
export const wasTouched = ({ disturbs, attempts, staged }: InstanceState): boolean =>
  disturbs && attempts > (staged ? 1 : 0);

/** Whether such a change is in progress. */
export const isChanging = ({ disturbs, phase, soakingSince }: InstanceState): boolean =>
  disturbs && soakingSince === null && phase !== 'waiting' && phase !== 'staging' && phase !== 'ended';

/** Whether such a change is over. A member that is soaking serves requests again. */
export const hasFinishedChanging = (member: InstanceState): boolean =>
  (member.phase === 'ended' || member.soakingSince !== null) && wasTouched(member);

/** Whether the instance's catalog was unknown at plan time. */
export const isDeferred = ({ planned }: InstanceState): boolean =>
  planned?.outcome === 'skipped' && planned.fault?.code === 'deferred';

/** Whether it is a member of a use whose hosts depend on each other. */
export const isClusterMember = (node: Pick<InstanceState, 'together' | 'maxUnavailable' | 'job' | 'gone'>): boolean =>
  node.job === null && !node.gone && (node.together === true || node.maxUnavailable < ALL_AT_ONCE);

/** Whether it takes its turn in the order of the clusters that it interrupts, instead of that of its own host list. */
export const followsOtherClusters = (node: InstanceState): boolean =>
  node.interrupts.length > 0 && !isClusterMember(node) && !node.parts.includes('order');

/** Whether its cluster relies on this member: the cluster has formed, or the member has been up before. */
export const isEstablished = ({ formed, applied, gone }: InstanceState): boolean =>
  formed || (applied !== null && !gone);

/** Whether it already has a change whose probes failed. That change must not reach another member before they pass. */
const awaitsProof = ({ unproven, applied, disturbs, step }: InstanceState): boolean =>
  unproven === true && applied !== null && !disturbs && step === undefined;

/** Whether a member is down, is being changed, or is in an unknown state. */
export function isDown(member: InstanceState): boolean {
  if (member.phase !== 'ended' && member.soakingSince !== null) return member.result === 'failed';
  // This includes a member assigned to an offline host, whose state is unknown.
  if (member.phase !== 'ended' && isEstablished(member) && member.planned?.outcome === 'unreachable') return true;
  if (member.phase !== 'ended' && awaitsProof(member)) return true;
  if (member.phase === 'waiting' || member.phase === 'staging') return false;
  return member.phase === 'ended' ? isLost(member) : member.disturbs;
}

/** Whether a member is down for the rest of the run. A member that failed to stage was never touched. */
export const isLost = (node: InstanceState): boolean =>
  node.phase === 'ended' &&
  ((node.outcome === 'failed' && !isUnstaged(node)) || (isEstablished(node) && node.outcome === 'unreachable'));

/** Whether a plan has nothing to change, apart from the Node runtime that follows the agent's. */
export const isUpToDate = (planned: InstanceState['planned']): boolean =>
  planned?.outcome === 'ok' ||
  (planned?.outcome === 'changed' && planned.changes.length > 0 && planned.changes.every(isProgramRuntime));
