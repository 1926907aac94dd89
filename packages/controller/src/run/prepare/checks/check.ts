import type { Fault, InstanceId, RunEvent, RunEventOf, UseName } from '@rolecall/protocol';
import type { PlanDeps, Prepared } from '../../../plan/index.ts';
import type { PreparedUse } from '../../../plan/prepared.ts';
import type { InstanceState } from '../../state/instance-state.ts';
import type { RunState } from '../../state/state.ts';

/** A plan whose hosts have been read. */
export interface CheckedPlan {
  readonly planning: PlanDeps;
  readonly prepared: Prepared;
  readonly run: RunState;
  readonly created: RunEventOf<'created'>;
  /** The instances and jobs to check: all of them, or the deferred ones that an apply has just planned. */
  readonly nodes: readonly InstanceState[];
  /** The uses of `nodes`. */
  readonly uses: readonly UseName[];
}

/** A reason not to make a change. Without `instance`, it stops all the nodes. */
export interface Refusal {
  readonly instance?: InstanceId;
  readonly fault: Fault;
}

type Found<T> = readonly T[] | Promise<readonly T[]>;

/** A rule about plans. Neither function changes anything. */
export interface Check {
  /** Returns warnings, remarks, and events that guide the apply. Later checks see their effect in `run`. */
  report?(plan: CheckedPlan): Found<RunEvent>;
  /** Also called when the apply starts, because other sites and the health of clusters may have changed by then. */
  refuse?(plan: CheckedPlan): Found<Refusal>;
}

/** Whether the run applies a site, unlike a removal, a rollback of a run, a recipe or a patch. */
export const appliesSite = ({ created }: CheckedPlan): boolean => created.intent.is === 'converge';

/** Returns the declared uses among the nodes, if the run applies a site. */
export const appliedUses = (plan: CheckedPlan): readonly PreparedUse[] =>
  appliesSite(plan) ? plan.uses.flatMap((use) => plan.prepared.uses?.get(use) ?? []) : [];
