import { ALL_AT_ONCE } from '../rollout-choices.ts';
import type { InstanceView } from '../run-view.ts';
import { changesAllTogether } from '../service-change.ts';
import { happenings, hostOf, isNewMember, type UsePlan } from './use-plan.ts';

/** How a restart or a reboot moves through the hosts. */
export interface Pace {
  /** Whether other hosts of the use keep running during it. */
  readonly isRolling: boolean;
  /** For example `one at a time`. Empty for a single host. */
  readonly text: string;
}

const restartsTogether = ({ node, planned }: InstanceView): boolean =>
  node !== undefined && (node.together === true || changesAllTogether(node, planned?.changes ?? []));

/** Whether a member cannot stand in for the others, because it is new, leaving, offline or stopped. */
const isOutOfService = (member: InstanceView): boolean =>
  isNewMember(member) ||
  member.node?.gone === true ||
  member.planned?.outcome === 'unreachable' ||
  happenings([member], 'start').length > 0;

const limitOf = ({ node, interrupts = [] }: InstanceView): number =>
  Math.min(node?.maxUnavailable ?? ALL_AT_ONCE, ...interrupts.map(({ maxUnavailable }) => maxUnavailable));

/** Returns how the scheduler will take turns among these members of a use. */
export function paceOf({ members: all, decided, rollout }: UsePlan, members: readonly InstanceView[]): Pace {
  const restarting = new Set(members);
  // A member that is drained hands over to the new ones that came before it.
  const joined = members.every(({ planned }) => planned?.drains)
    ? all.findIndex((member) => restarting.has(member))
    : 0;
  const absent = all.filter(
    (member, index) => !restarting.has(member) && isOutOfService(member) && !(index < joined && isNewMember(member)),
  );
  // With --limit, only the decision still lists every member.
  const size = Math.max(all.length, decided?.order.length ?? 0) - absent.length;
  if (all.some(restartsTogether)) return { isRolling: false, text: members.length > 1 ? 'together' : '' };
  const limit = members.reduce((highest, member) => Math.max(highest, limitOf(member)), 1);
  const hosts = new Set(members.map(hostOf));
  const batches = (rollout?.batches ?? []).map((batch) => batch.hosts.filter((host) => hosts.has(host)).length);
  const largest = batches.reduce((highest, length) => Math.max(highest, length), 0) || members.length;
  const atOnce = Math.min(limit, largest);
  const isRolling = atOnce < size && (limit < ALL_AT_ONCE || atOnce < members.length);
  if (members.length === 1) return { isRolling, text: '' };
  if (atOnce === members.length) return { isRolling, text: 'all at once' };
  return { isRolling, text: atOnce === 1 ? 'one at a time' : `up to ${atOnce} at a time` };
}
