import type { Change, Difference, InstanceId } from '@rolecall/protocol';
import { effectsOf } from '@rolecall/protocol/change-effects';
import { partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';
import { foldNameOf, type Listed } from '../../parts/change/fold-rows.ts';

/** The change of one resource, on all hosts on which it has the same action, outcome and effects. */
export interface RunChange extends Listed {
  readonly id: string;
  /** The instance that reported `change`. */
  readonly instance: InstanceId;
  readonly hosts: string[];
  /** Whether the other hosts have the same differences. */
  isUniform: boolean;
}

type Result = Pick<Listed, 'change' | 'outcome'>;

const resultsOf = ({ planned, done }: InstanceView, isPlan: boolean): readonly Result[] =>
  isPlan
    ? (planned?.changes ?? []).map((change) => ({ change }))
    : done.filter(({ outcome }) => outcome !== 'ok' && outcome !== 'skipped');

const isSameDifference = (a: Difference, b: Difference | undefined): boolean =>
  a.how === 'text' && b?.how === 'text' ? a.diff === b.diff : JSON.stringify(a) === JSON.stringify(b);

const isSame = (a: Change, b: Change): boolean =>
  a.reason === b.reason &&
  a.unknown === b.unknown &&
  a.differences.length === b.differences.length &&
  a.differences.every((difference, i) => isSameDifference(difference, b.differences[i]));

/** One host's restart must not hide behind another's start of the same service. */
const impactOf = (listed: Listed): string => JSON.stringify([foldNameOf(listed), effectsOf(listed.change)]);

/** Returns what a plan would change, or what an apply has changed or failed to change, use by use. */
export function changesIn(run: RunView): readonly RunChange[] {
  const isPlan = run.created?.mode === 'plan';
  const groups = new Map<string, RunChange>();
  for (const view of run.instances.values()) {
    const { instance, job, node } = view;
    const parts = partsOfInstance(instance);
    const use = job === undefined ? parts.use : titleOf(instance);
    for (const { change, outcome } of resultsOf(view, isPlan)) {
      const listed = { use, change, outcome, installed: node?.installed };
      const resource = `${use} ${outcome} ${change.action} ${change.kind} ${change.key}`;
      const first = groups.get(resource);
      // Most hosts report the same change, and comparing it is cheaper than classifying it.
      const isCopy = first === undefined || isSame(first.change, change);
      const id = isCopy || impactOf(first) === impactOf(listed) ? resource : `${resource}\n${impactOf(listed)}`;
      const group: RunChange = groups.get(id) ?? { ...listed, id, instance, hosts: [], isUniform: true };
      groups.set(id, group);
      group.hosts.push(view.host ?? parts.host);
      if (!isCopy && !isSame(group.change, change)) group.isUniform = false;
    }
  }
  return [...Map.groupBy(groups.values(), ({ use }) => use).values()].flat();
}
