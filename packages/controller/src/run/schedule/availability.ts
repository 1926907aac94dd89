import { ALL_AT_ONCE, type Fault } from '@rolecall/protocol';
import { instanceId } from '@rolecall/protocol/id-parts';
import type { DownMember } from '../../plan/availability/health-checker.ts';
import { listReasons, MAX_NAMED, tooManyDown } from '../../plan/downtime-refusal.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isDown, isUnstaged, stopsService } from '../state/instance-status.ts';
import { allowsDowntime, recipeIn } from '../state/intent.ts';
import type { RoundIndex } from './round-index.ts';
import { areTogether, mayBeDown } from './together.ts';

/**
 * Whether changing this member can take a serving member out of its cluster, so that the others must be checked first.
 */
export function needsHealthCheck(member: InstanceState, index: RoundIndex): boolean {
  if (!member.disturbs || member.job !== null || member.maxUnavailable >= ALL_AT_ONCE) return false;
  // The member that a recipe replaces is checked once, before the recipe's first step.
  if (recipeIn(index.run)?.host === member.host || areTogether(member, index.tallyOf(member.use))) return false;
  return member.applied !== null || member.formerly.length > 0 || stopsService(member);
}

/**
 * Whether the scheduler needs a new health check to decide about this member. A stale result is good enough while the
 * member waits for others that are being changed, so a long drain causes no checks.
 */
export function awaitsHealthCheck(member: InstanceState, index: RoundIndex): boolean {
  if (!needsHealthCheck(member, index)) return false;
  const health = index.healthOf(member.use);
  if (health === undefined) return true;
  if (health.fresh || isUnstaged(member)) return false;
  const tally = index.tallyOf(member.use);
  const changing = (tally?.count('takenDown') ?? 0) - (tally?.count('failedInRun') ?? 0);
  if (isRepair(member, index))
    return !stopsService(member) || (tally?.count('restarting') ?? 0) < member.maxUnavailable;
  return changing < member.maxUnavailable;
}

/**
 * Whether the member was down before the run touched its cluster, and still is. Changing it costs no availability and
 * may repair it. A member that went down during the rollout does not qualify, because the change may be the cause.
 */
export const isRepair = (member: InstanceState, index: RoundIndex): boolean =>
  needsHealthCheck(member, index) && index.healthOf(member.use)?.repairable.has(member.instance) === true;

/** Returns the other members that the last health check found down, and that the run does not already count as down. */
export function otherMembersFoundDown(member: InstanceState, index: RoundIndex): readonly DownMember[] {
  if (!needsHealthCheck(member, index) || allowsDowntime(index.run)) return [];
  const offline = new Set(index.awayBeside(member).map(({ instance }) => instance));
  return foundDown(member, index).filter(({ instance }) => {
    const inRun = index.get(instance);
    return instance !== member.instance && !offline.has(instance) && !(inRun !== undefined && isDown(inRun));
  });
}

/** A member that another role failed to bring back counts as down, even if its own probe passes. */
function foundDown({ use }: InstanceState, index: RoundIndex): readonly DownMember[] {
  const found = index.healthOf(use)?.down ?? [];
  const { failed } = index.interruptions.of({ site: index.site, use });
  if (failed.size === 0) return found;
  const lost = [...failed.values()].map(
    ({ instance, host, outcome }): DownMember => ({
      instance: instanceId(use, host),
      state: 'unknown',
      reason: `${instance} has status ${outcome}`,
    }),
  );
  return [...new Map([...lost, ...found].map((down) => [down.instance, down])).values()];
}

/** Returns why the member will not be changed in this run: its cluster already has as many members down as it allows. */
export function blockedForGood(member: InstanceState, index: RoundIndex): Fault | undefined {
  const tally = index.tallyOf(member.use);
  if (!member.disturbs || tally === undefined || isRepair(member, index)) return undefined;
  const counted = allowsDowntime(index.run) ? 'failedInRun' : 'lost';
  const offline = allowsDowntime(index.run) ? [] : index.givenUpBeside(member);
  const found = overdueMembers(member, index);
  const total = tally.count(counted) + offline.length + found.length;
  const max = mayBeDown(member, tally);
  if (total < max) return undefined;
  const reasons = [
    ...tally.some(counted, MAX_NAMED).map(describeLost),
    ...offline.map(({ instance }) => `${instance} is offline`),
    ...found.map(({ reason }) => reason),
  ];
  const fault = tooManyDown(member.use, listReasons(reasons, total), max);
  // Omit the hint: --allow-downtime does not roll a failing change out to further members.
  return tally.count('failedInRun') < max ? fault : { code: fault.code, message: fault.message };
}

/**
 * Returns the other members that the run has given up waiting for. Staging can outlast that wait, so a member whose
 * repair is held back only by staging does not count.
 */
function overdueMembers(member: InstanceState, index: RoundIndex): readonly DownMember[] {
  const isOverdue = index.healthOf(member.use)?.overdue === true;
  const { failed } = index.interruptions.of({ site: index.site, use: member.use });
  if (!isOverdue && failed.size === 0) return [];
  const lost = new Set([...failed.values()].map(({ host }) => instanceId(member.use, host)));
  return otherMembersFoundDown(member, index).filter(({ instance }) => {
    if (!isOverdue) return lost.has(instance);
    const other = index.get(instance);
    if (other === undefined || other.phase === 'ended' || !isRepair(other, index)) return true;
    return !(isUnstaged(member) || other.phase === 'staging' || other.staged);
  });
}

const describeLost = (member: InstanceState): string =>
  `${member.instance} ${member.outcome === 'failed' ? 'failed' : 'is offline'}`;

/** With --allow-downtime, a cluster that is known to lack a member is not expected to become healthy. */
export const skipsClusterProbe = ({ use, instance }: InstanceState, index: RoundIndex): boolean =>
  allowsDowntime(index.run) && index.healthOf(use)?.down.some((member) => member.instance !== instance) === true;
