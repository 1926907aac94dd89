import { machineryOf } from '../machinery.ts';
import { transactionsOf } from '../package-transaction.ts';
import type { InstanceView } from '../run-view.ts';
import { paceOf } from './pace.ts';
import { hostsOf, listed } from './phrases.ts';
import { anyHappening, happenings, isBlankInstall, roleSentence, type UsePlan } from './use-plan.ts';

/** Something in a plan that can hurt. `unknown` is a part that could not be planned, and may do any of the others. */
export interface Risk {
  readonly kind: 'removal' | 'downtime' | 'restart' | 'irreversible' | 'unknown';
  readonly use: string;
  readonly text: string;
}

type Found = readonly Omit<Risk, 'use'>[];

/** Small files that Rolecall wrote are named last, so that they never crowd out a directory or a database. */
function byWeight(names: readonly string[]): readonly string[] {
  const weightOf = (name: string): number => {
    const [kind = '', ...key] = name.split(' ');
    if (machineryOf({ kind, key: key.join(' ') }) !== undefined) return 2;
    return ['file', 'unit', 'link', 'timer', 'sysctl'].includes(kind) ? 1 : 0;
  };
  return names.toSorted((a, b) => weightOf(a) - weightOf(b));
}

function removals({ changing }: UsePlan): Found {
  const removal = anyHappening(changing, 'remove');
  return removal
    ? [{ kind: 'removal', text: `${listed(byWeight(removal.names))} on ${hostsOf(removal.members)}` }]
    : [];
}

function roleRemovals(plan: UsePlan): Found {
  const what = roleSentence(plan, 'removes');
  return what && plan.changing.length > 0 ? [{ kind: 'removal', text: `${what} on ${hostsOf(plan.changing)}` }] : [];
}

function interruptions(plan: UsePlan, does: 'restart' | 'reboot'): Found {
  const found = anyHappening(plan.changing, does);
  if (found === undefined) return [];
  const { isRolling, text } = paceOf(plan, found.members);
  const hosts = hostsOf(found.members);
  const subject = does === 'reboot' ? `a reboot of ${hosts}` : `${listed(found.names)} on ${hosts}`;
  const paced = text === '' ? subject : `${subject}, ${text}`;
  return isRolling
    ? [{ kind: 'restart', text: `${paced}; clients reconnect, and the other hosts stay up` }]
    : [
        {
          kind: 'downtime',
          text: `${paced}, until ${found.members.length * found.names.length === 1 ? 'it is' : 'they are'} back`,
        },
      ];
}

const stops = ({ changing }: UsePlan): Found =>
  happenings(changing, 'stop').map(({ names, members }) => ({
    kind: 'downtime',
    text: `${listed(names)} on ${hostsOf(members)} will stay stopped`,
  }));

function upgrades({ changing }: UsePlan): Found {
  const found = anyHappening(changing, 'upgrade');
  if (found === undefined) return [];
  const packages = `${found.names.length === 1 ? 'the package' : 'the packages'} ${listed(found.names)}`;
  return [{ kind: 'restart', text: `${packages} may restart services on ${hostsOf(found.members)}` }];
}

/** Only the agent sees what a command spells out. */
function commandStops({ changing }: UsePlan): Found {
  const found = changing.flatMap((member) =>
    (member.planned?.warnings ?? []).flatMap(({ kind, key, code, sentence }) => {
      if (code === 'reload_restarts') return { member, text: `${key}, which reloads by restarting,` };
      return code === 'may_stop_services'
        ? { member, text: `${listed([`${kind} ${key}`])} ${sentence.replace(/^it /, '')}` }
        : [];
    }),
  );
  return [...Map.groupBy(found, ({ text }) => text)].map(([text, group]) => ({
    kind: 'restart',
    text: `${text} on ${hostsOf(group.map(({ member }) => member))}`,
  }));
}

function irreversible({ members, changing, jobs }: UsePlan): Found {
  const commands = anyHappening(
    changing.filter((member) => !isBlankInstall(member)),
    'run',
  );
  const isBlank = members.length > 0 && members.every(isBlankInstall);
  const names = [
    ...jobs.flatMap(({ job }) => (job === undefined || isBlank ? [] : `${job.form} ${job.name}`)),
    ...(commands?.names ?? []),
  ];
  return names.length === 0 ? [] : [{ kind: 'irreversible', text: listed(names) }];
}

const isUnknown = ({ planned }: InstanceView): boolean =>
  planned !== undefined &&
  (planned.outcome === 'skipped' ||
    planned.outcome === 'unreachable' ||
    planned.changes.some((change) => change.unknown || transactionsOf(change).some((it) => it.unknown !== undefined)));

function unknowns({ members }: UsePlan): Found {
  const open = members.filter(isUnknown);
  return open.length === 0 ? [] : [{ kind: 'unknown', text: `its changes on ${hostsOf(open)}` }];
}

export const risksOf = (plan: UsePlan): readonly Risk[] =>
  [
    ...roleRemovals(plan),
    ...removals(plan),
    ...stops(plan),
    ...interruptions(plan, 'reboot'),
    ...interruptions(plan, 'restart'),
    ...upgrades(plan),
    ...commandStops(plan),
    ...irreversible(plan),
    ...unknowns(plan),
  ].map((risk) => ({ ...risk, use: plan.use }));
