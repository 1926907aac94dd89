import type { Change, Fault, RunEventOf } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import { mapWithConcurrency, type PlanDeps, type Prepared, readInstance, withoutApproval } from '../../plan/index.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';
import { hasUnknown } from './complete-plan.ts';
import { describeDecisionChange } from './decision-change.ts';

type Reading = Pick<RunEventOf<'planned'>, 'outcome' | 'changes' | 'fault'>;

/**
 * Returns an error if the decisions or catalogs have changed since the plan, because the operator confirmed that exact
 * plan. Host state is not compared here: the engine reads it again before it writes.
 */
export function changedSincePlan(planned: RunState, now: Prepared): Fault | undefined {
  for (const { use, decided } of now.decisions) {
    const before = planned.decided.find((event) => event.use === use);
    // The use was deferred, as the plan showed.
    if (before === undefined && planned.instances.ofUse(use).every(({ catalog }) => catalog === null)) continue;
    const difference = describeDecisionChange(before?.decided ?? null, decided);
    if (difference !== undefined)
      return moved(`the cluster decision for ${use} changed after planning (${difference})`);
  }
  const changed = now.instances.find(({ instance, catalog }) => {
    const before = planned.instances.get(instance);
    return before !== undefined && before.catalog !== null && before.catalog !== catalog;
  });
  return changed === undefined ? undefined : moved(`the desired state of ${changed.instance} changed after planning`);
}

/**
 * A service that keeps crashing is running in one reading and stopped in the next. That must not block the rollback,
 * or a change that restarts it anyway.
 */
function withoutServiceStart(change: Change, isRollback: boolean): readonly Change[] {
  if (change.kind !== 'service') return [change];
  const differences = change.differences.filter(
    (difference) => !(difference.how === 'value' && difference.property === 'running' && difference.to === true),
  );
  if (isRollback && differences.length === 0) return [];
  return [isRollback || differences.some(({ property }) => property === 'owed') ? { ...change, differences } : change];
}

/** Omits warnings, which depend on the time, and the fields that follow from the changes. */
const comparableForm = ({ created }: RunState, { outcome, changes, fault }: RunEventOf<'planned'>): Reading => ({
  outcome,
  fault,
  changes: changes.flatMap((change) => withoutServiceStart(change, created?.intent.is === 'undo')),
});

/** Returns an error for the first instance whose state differs from the plan, or undefined if none does. */
export function firstChangedInstance(planned: RunState, now: readonly RunEventOf<'planned'>[]): Fault | undefined {
  for (const current of now) {
    const earlier = planned.instances.get(current.instance)?.planned ?? null;
    const [before, after] = [earlier && comparableForm(planned, earlier), comparableForm(planned, current)];
    if (canonical(before) !== canonical(after))
      return moved(`${current.instance} changed after planning: ${firstDifference(before, after)}`);
  }
  return undefined;
}

function firstDifference(before: Reading | null, now: Reading): string {
  const outcomes = `it was ${before?.outcome ?? 'not planned'} and is now ${now.outcome}`;
  if (!isOkOrChanged(before?.outcome) || !isOkOrChanged(now.outcome)) return outcomes;
  const shown = (planned: Reading | null) =>
    new Map((planned?.changes ?? []).map((change) => [`${change.kind} ${change.key}`, canonical(change)]));
  const [old, found] = [shown(before), shown(now)];
  const other = [...found.keys(), ...old.keys()].find((id) => old.get(id) !== found.get(id));
  return other === undefined ? outcomes : `${other} has changed`;
}

const moved = (what: string): Fault => ({
  code: 'moved',
  message: `${what}, so the plan was not applied`,
  hint: 'create a new plan and review it',
});

/** Reads the hosts again before anything is changed, because a saved plan is valid only for the state that it saw. */
export async function changedOnHosts(
  planning: PlanDeps,
  planned: RunState,
  prepared: Prepared,
): Promise<Fault | undefined> {
  const comparable = prepared.instances.filter(({ instance }) => {
    const before = planned.instances.get(instance);
    return before !== undefined && !(planned.created?.unapproved && wasLeftOpen(before));
  });
  // An unapproved plan can only be compared with a reading made under the same limits.
  const limited = withoutApproval(planning, () => true, false);
  const now = await mapWithConcurrency(comparable, (node) =>
    readInstance(hasUnknown(planned.instances.get(node.instance)?.planned) ? limited : planning, prepared, node),
  );
  return firstChangedInstance(planned, now);
}

/** Whether the plan could not evaluate the instance's role, or a role whose outputs it uses. */
const wasLeftOpen = ({ job, catalog, planned }: InstanceState): boolean =>
  job === null && catalog === null && (planned?.outcome === 'skipped' || hasUnknown(planned));
