import { type Effect, effectsOf } from '../change-effects.ts';
import { partsOfInstance } from '../id-parts.ts';
import { machineryOf } from '../machinery.ts';
import type { RunEventOf } from '../run-event.ts';
import type { InstanceView, RunView } from '../run-view.ts';

/** The planned changes of one use. */
export interface UsePlan {
  readonly use: string;
  /** All of its instances in the run, in the order in which they change. */
  readonly members: readonly InstanceView[];
  readonly changing: readonly InstanceView[];
  /** Its jobs that will run. */
  readonly jobs: readonly InstanceView[];
  readonly decided: RunEventOf<'decided'> | undefined;
  readonly rollout: RunEventOf<'rollout'> | undefined;
}

/** Something that happens to the same things on some members. */
export interface Happening {
  readonly names: readonly string[];
  readonly members: readonly InstanceView[];
}

export const hostOf = ({ instance }: InstanceView): string => partsOfInstance(instance).host;

/** A role adds to the summary by returning `planSummary` from `decide`. */
export function roleSentence({ decided }: UsePlan, when: 'first' | 'restart' | 'removes'): string | undefined {
  const sentence = Object(decided?.decided.planSummary)[when];
  return typeof sentence === 'string' && sentence !== '' ? sentence : undefined;
}

const isChanging = ({ planned }: InstanceView): boolean => planned?.outcome === 'changed';

function inOrder(members: readonly InstanceView[], rollout: UsePlan['rollout']): readonly InstanceView[] {
  const batchOf = new Map<string, number>(rollout?.batches.flatMap(({ hosts }, i) => hosts.map((host) => [host, i])));
  const batch = (member: InstanceView): number => batchOf.get(hostOf(member)) ?? 0;
  return members.toSorted((a, b) => batch(a) - batch(b) || (a.node?.position ?? 0) - (b.node?.position ?? 0));
}

export function usePlansOf(run: RunView): readonly UsePlan[] {
  const views = [...run.instances.values()].filter(({ job, step }) => job === undefined || step === undefined);
  const byUse = Map.groupBy(views, ({ instance, job }) => job?.use ?? partsOfInstance(instance).use);
  return [...byUse].map(([use, own]) => {
    const rollout = run.rollouts?.get(use);
    const members = inOrder(
      own.filter(({ job }) => job === undefined),
      rollout,
    );
    const jobs = own.filter((view) => view.job !== undefined && isChanging(view));
    const decided = run.decided.findLast((event) => event.use === use);
    return { use, members, changing: members.filter(isChanging), jobs, decided, rollout };
  });
}

/** A start guard's watcher is not a service that clients use. */
const ownEffects = ({ planned }: InstanceView): readonly Effect[] =>
  (planned?.changes ?? []).flatMap((change) =>
    change.kind === 'service' && machineryOf(change) !== undefined ? [] : effectsOf(change),
  );

/** Groups the members by the things to which `does` happens on them. */
export function happenings(members: readonly InstanceView[], does: Effect['does']): readonly Happening[] {
  const found = members.map((member) => ({
    member,
    names: [...new Set(ownEffects(member).flatMap((effect) => (effect.does === does ? effect.what : [])))],
  }));
  const affected = found.filter(({ names }) => names.length > 0);
  return [...Map.groupBy(affected, ({ names }) => names.join('\n')).values()].map((group) => ({
    names: group[0]?.names ?? [],
    members: group.map(({ member }) => member),
  }));
}

/** Like `happenings`, but as one entry. It is for names that often differ between hosts, and for the order of a rollout. */
export function anyHappening(members: readonly InstanceView[], does: Effect['does']): Happening | undefined {
  const all = happenings(members, does);
  const affected = new Set(all.flatMap((happening) => happening.members));
  if (affected.size === 0) return undefined;
  return {
    names: [...new Set(all.flatMap(({ names }) => names))],
    members: members.filter((member) => affected.has(member)),
  };
}

/** Whether the use has never been applied on the member's host, under any name. */
export const isNewMember = ({ node }: InstanceView): boolean =>
  node !== undefined && node.applied === null && !node.gone && node.formerly.length === 0;

/** Whether an installed role only adds itself to a host, so that its commands and checks have nothing to damage. */
export const isBlankInstall = (member: InstanceView): boolean =>
  member.node?.installed === true &&
  isNewMember(member) &&
  (member.planned?.changes ?? []).every(({ action }) => action === 'create' || action === 'run');
