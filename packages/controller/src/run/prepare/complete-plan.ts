import type { Fault, RunEvent, RunEventOf, UseName } from '@rolecall/protocol';
import {
  mapWithConcurrency,
  type PlanDeps,
  type Prepared,
  type PreparedInstance,
  readInstance,
} from '../../plan/index.ts';
import { appliedOf, unprovenOf } from '../../store/applied/applied.ts';
import { openingEvents } from '../state/plan-run.ts';
import { emptyState, type RunState, reduce } from '../state/state.ts';
import { checkPlan, recheckPlan } from './checks/checks.ts';

/** An unapproved plan whose unknown parts have been filled in. */
export interface CompletedPlan {
  /** The events that the apply starts with. Omitted if the plan's events can be copied. */
  readonly events?: readonly RunEvent[];
  readonly state: RunState;
  /** Set if the plan must not be applied after all. */
  readonly fault?: Fault | undefined;
}

/** Whether a plan has unknown changes because it was not approved. */
export const hasUnknown = (planned: RunEventOf<'planned'> | null | undefined): boolean =>
  planned?.changes.some(({ unknown }) => unknown) === true;

/**
 * Checks a plan again when it is applied, after filling in any parts that were unknown without approval. Rollout order, drains and health checks all
 * depend on the real changes, so the apply cannot rely on the plan's assumptions.
 */
export async function completePlan(planning: PlanDeps, plan: RunState, prepared: Prepared): Promise<CompletedPlan> {
  if (plan.created?.unapproved !== true)
    return { state: plan, fault: (await recheckPlan(planning, prepared, plan))?.fault };
  const [{ database }, site] = [planning.services, prepared.site.name];
  const wasOpen = (use: UseName): boolean =>
    plan.instances.ofUse(use).some(({ catalog, job }) => job === null && catalog === null);
  const left = prepared.instances.filter(
    ({ instance, job }) => plan.instances.has(instance) || (job !== null && wasOpen(job.use)),
  );
  const read = async (node: PreparedInstance): Promise<RunEventOf<'planned'>> => {
    const before = plan.instances.get(node.instance);
    const isKnown = before?.catalog === node.catalog && !hasUnknown(before.planned);
    return (isKnown ? before.planned : null) ?? readInstance(planning, prepared, node);
  };
  const planned = await mapWithConcurrency(left, read);
  const open = planned.find(hasUnknown);
  if (open !== undefined) return { state: plan, fault: stillUnapproved(open) };
  const events = [
    ...openingEvents(prepared, left, await appliedOf(database, site), await unprovenOf(database, site)),
    ...planned,
  ];
  const state = events.reduce<RunState>((run, body) => reduce(run, { body }), { ...emptyState, created: plan.created });
  const failed = planned.find(({ outcome }) => outcome === 'failed');
  const fault = failed?.fault && { ...failed.fault, message: `${failed.instance}: ${failed.fault.message}` };
  const { events: reported, refusals } = await checkPlan(planning, prepared, state);
  return { events: [...events, ...reported], state, fault: fault ?? refusals[0]?.fault };
}

const stillUnapproved = ({ instance }: RunEventOf<'planned'>): Fault => ({
  code: 'needs_approval',
  message: `the plan was not applied: ${instance} depends on a new query to a host that requires approval`,
  hint: 'plan again with --ask-approval',
});
