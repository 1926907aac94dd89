import { foldOf } from '../change-folds.ts';
import { machineryOf } from '../machinery.ts';
import type { InstanceView } from '../run-view.ts';
import { paceOf } from './pace.ts';
import { counted, hostsOf, listed } from './phrases.ts';
import {
  anyHappening,
  type Happening,
  happenings,
  hostOf,
  isNewMember,
  roleSentence,
  type UsePlan,
} from './use-plan.ts';

/** A longer order says less than the folded names. */
const MAX_IN_ORDER = 7;

function firstApply(plan: UsePlan, added: readonly InstanceView[]): string {
  const { members, decided } = plan;
  const size = Math.max(members.length, decided?.order.length ?? 0);
  const isFirst = added.length === members.length && members.every(({ node }) => node?.formed !== true);
  const own = isFirst ? roleSentence(plan, 'first') : undefined;
  if (own !== undefined) return own;
  if (decided?.founding !== true) return `new on ${hostsOf(added)}`;
  return `new cluster of ${size}${size > 1 && decided.record !== null ? `; ${decided.record.founder} starts it` : ''}`;
}

function restarts(plan: UsePlan, verb: string, { members }: Happening): string {
  const { text } = paceOf(plan, members);
  // Members that interrupt another role's cluster follow that cluster's order, which may change on the way.
  const hasOwnOrder = members.every(({ interrupts = [] }) => interrupts.length === 0);
  const isInTurn = text === 'one at a time' && hasOwnOrder && members.length <= MAX_IN_ORDER;
  const hosts = isInTurn ? members.map(hostOf).join(', then ') : hostsOf(members);
  return members.length === 1 ? `${verb} ${hosts}` : `${verb} ${members.length} hosts, ${text} (${hosts})`;
}

function serviceClauses(plan: UsePlan, settled: readonly InstanceView[]): readonly string[] {
  const { changing } = plan;
  const on = (verb: string) => (it: Happening) => `${verb} ${listed(it.names)} on ${hostsOf(it.members)}`;
  const restart = anyHappening(changing, 'restart');
  const reboot = anyHappening(changing, 'reboot');
  const upgrade = anyHappening(changing, 'upgrade');
  const drain = restart?.members.some(({ planned }) => planned?.drains) ? roleSentence(plan, 'restart') : undefined;
  return [
    ...(upgrade ? [`changes the version of ${counted(upgrade.names.length, 'package')}`] : []),
    ...(restart ? [restarts(plan, `restarts ${listed(restart.names)} on`, restart)] : []),
    ...(drain === undefined ? [] : [drain]),
    ...(reboot ? [restarts(plan, 'reboots', reboot)] : []),
    ...happenings(changing, 'reload').map(on('reloads')),
    ...happenings(settled, 'stop').map(on('stops')),
    ...happenings(settled, 'start').map(on('starts')),
  ];
}

/** Describes the changes that touch no service, as in `changes 2 resources on web-[1-2]`. */
function otherChanges(members: readonly InstanceView[]): string {
  const changes = members.flatMap(({ planned }) => planned?.changes ?? []);
  const own = changes.filter((change) => foldOf(change, false) === undefined);
  const names = [...new Set(own.map(({ kind, key }) => `${kind} ${key}`))];
  const all = (...actions: readonly string[]): boolean => own.every(({ action }) => actions.includes(action));
  const what = names.length === 1 ? listed(names) : counted(names.length, 'resource');
  if (names.length === 0) return `updates Rolecall's helper programs on ${hostsOf(members)}`;
  if (all('keep')) return `stops managing ${what} on ${hostsOf(members)}`;
  const verb = all('remove') ? 'removes' : all('run') ? 'runs' : all('create') ? 'creates' : 'changes';
  return `${verb} ${what} on ${hostsOf(members)}`;
}

const WITHOUT_DATA = ['file', 'unit', 'link', 'timer', 'service', 'package', 'sysctl', 'limits', 'command'];

/** A role with a start guard has data, even if it declares no directory for it. */
function keepsData({ planned }: InstanceView): boolean {
  const removed = (planned?.changes ?? []).filter(({ action }) => action === 'remove');
  return (
    removed.some((change) => machineryOf(change) === 'start guard') &&
    removed.every((change) => machineryOf(change) !== undefined || WITHOUT_DATA.includes(change.kind))
  );
}

/** Returns one sentence about what happens to a use, or undefined if nothing does. */
export function describeUse(plan: UsePlan, isApply: boolean): string | undefined {
  const gone = plan.changing.filter(({ node }) => node?.gone === true);
  const added = isApply ? plan.changing.filter(isNewMember) : [];
  const settled = plan.changing.filter((member) => !(isApply && isNewMember(member)) && member.node?.gone !== true);
  const services = serviceClauses(plan, settled);
  const jobs = plan.jobs.flatMap(({ job }) => (job?.form === 'job' ? job.name : []));
  const checks = plan.jobs.flatMap(({ job }) => (job?.form === 'check' ? job.name : []));
  const clauses = [
    ...(added.length > 0 ? [firstApply(plan, added)] : []),
    ...(gone.length > 0
      ? [`removed from ${hostsOf(gone)}${gone.every(keepsData) ? ', where its data stays' : ''}`]
      : []),
    ...(services.length === 0 && settled.length > 0 ? [otherChanges(settled)] : services),
    ...(jobs.length > 0 ? [`runs ${jobs.length === 1 ? 'the job' : 'the jobs'} ${listed(jobs)}`] : []),
  ];
  if (clauses.length > 0) return clauses.join('; ');
  return checks.length > 0 ? `runs ${checks.length === 1 ? 'the check' : 'the checks'} ${listed(checks)}` : undefined;
}
