import type { Fault, RunEventOf } from '@rolecall/protocol';
import { inWindow, type PlanDeps, type Prepared, readInstance, withoutApproval } from '../../plan/index.ts';
import { canonical } from '../../site/canonical.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';
import { hasUnknown } from './complete-plan.ts';
import { decidedOtherwise } from './decided-otherwise.ts';

/**
 * What moved between a plan and its apply, or nothing: the reader said yes to that plan and to no other. What is compared is what
 * was decided and what each instance wants; what the hosts are like is read again by the engine before it writes.
 */
export function movedSince(planned: RunState, now: Prepared): Fault | undefined {
  for (const { use, decided } of now.decisions) {
    const before = planned.decided.find((one) => one.use === use);
    // It could not be known when the plan was made, and the plan says so.
    if (before === undefined && planned.instances.ofUse(use).every(({ catalog }) => catalog === null)) continue;
    const otherwise = decidedOtherwise(before?.decided ?? null, decided);
    if (otherwise !== undefined) return moved(`${use} decides otherwise than when the plan was made (${otherwise})`);
  }
  const changed = now.instances.find(({ instance, catalog }) => {
    const before = planned.instances.get(instance);
    return before !== undefined && before.catalog !== null && before.catalog !== catalog;
  });
  return changed === undefined
    ? undefined
    : moved(`${changed.instance} wants something else than when the plan was made`);
}

/** The first instance that is not as a plan saw it, when it is read again; nothing where all are. */
export function movedOnHost(planned: RunState, now: readonly RunEventOf<'planned'>[]): Fault | undefined {
  for (const one of now) {
    const before = planned.instances.get(one.instance)?.planned ?? null;
    // What is warned of comes with time, and is no change.
    if (canonical({ ...before, simulated: null, warnings: [] }) === canonical({ ...one, warnings: [] })) continue;
    const difference = firstDifference(before, one);
    return moved(`${one.instance} is not as it was: ${difference}`);
  }
  return undefined;
}

function firstDifference(before: RunEventOf<'planned'> | null, now: RunEventOf<'planned'>): string {
  const outcomes = `it was ${before?.outcome ?? 'not planned'} and is ${now.outcome}`;
  const isRead = (outcome: string | undefined) => outcome === 'ok' || outcome === 'changed';
  if (!isRead(before?.outcome) || !isRead(now.outcome)) return outcomes;
  const shown = (planned: RunEventOf<'planned'> | null) =>
    new Map((planned?.changes ?? []).map((change) => [`${change.kind} ${change.key}`, canonical(change)]));
  const [old, found] = [shown(before), shown(now)];
  const other = [...found.keys(), ...old.keys()].find((id) => old.get(id) !== found.get(id));
  return other === undefined ? outcomes : `${other} has changed`;
}

const moved = (what: string): Fault => ({
  code: 'moved',
  message: `${what}, so the plan is not applied`,
  hint: 'plan again, and look at it',
});

/** A saved plan holds only for hosts that are as it saw them: they are read once more before anything is touched. */
export async function movedOnHosts(
  planning: PlanDeps,
  planned: RunState,
  prepared: Prepared,
): Promise<Fault | undefined> {
  const wanted = prepared.instances.filter(({ instance }) => {
    const before = planned.instances.get(instance);
    return before !== undefined && !(planned.created?.unapproved && wasLeftOpen(before));
  });
  // Only a reading with the same limits can be compared with an unapproved plan.
  const limited = withoutApproval(planning, () => true, false);
  const now = await inWindow(wanted, (node) =>
    readInstance(hasUnknown(planned.instances.get(node.instance)?.planned) ? limited : planning, prepared, node),
  );
  return movedOnHost(planned, now);
}

/** Whether the plan could not work out the instance's role, or one whose outputs it uses. */
const wasLeftOpen = ({ job, catalog, planned }: InstanceState): boolean =>
  job === null && catalog === null && (planned?.outcome === 'skipped' || hasUnknown(planned));
