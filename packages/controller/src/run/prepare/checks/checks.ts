import type { RunEvent } from '@rolecall/protocol';
import type { PlanDeps, Prepared } from '../../../plan/index.ts';
import type { InstanceState } from '../../state/instance-state.ts';
import { type RunState, reduce } from '../../state/state.ts';
import type { Check, CheckedPlan, Refusal } from './check.ts';
import { evaluationNotes } from './evaluation-notes.ts';
import { hostsEnrolledAgain } from './hosts-enrolled-again.ts';
import { interruptsCluster } from './interrupts-cluster.ts';
import { keptJobs } from './kept-jobs.ts';
import { lowerRetention } from './lower-retention.ts';
import { mayDisconnect } from './may-disconnect.ts';
import { membersDown } from './members-down.ts';
import { missingServices } from './missing-services.ts';
import { newRunbooks } from './new-runbooks.ts';
import { olderAgents } from './older-agents.ts';
import { omittedParameters } from './omitted-parameters.ts';
import { otherRepository } from './other-repository.ts';
import { removals } from './removals.ts';
import { removesMember } from './removes-member.ts';
import { revokedPasswords } from './revoked-passwords.ts';
import { roleWarnings } from './role-warnings.ts';
import { rollouts } from './rollouts.ts';
import { runbookVersions } from './runbook-versions.ts';
import { splitsCluster } from './splits-cluster.ts';
import { staleLedger } from './stale-ledger.ts';
import { uncertainTransactions } from './uncertain-transactions.ts';
import { unfinishedRestore } from './unfinished-restore.ts';
import { unverifiedSettings } from './unverified-settings.ts';

/** Every plan, apply and rollback goes through these checks, in this order. */
const CHECKS: readonly Check[] = [
  evaluationNotes,
  // The checks below depend on which instances this one finds to disturb a service.
  interruptsCluster,
  splitsCluster,
  removesMember,
  runbookVersions,
  removals,
  olderAgents,
  otherRepository,
  omittedParameters,
  hostsEnrolledAgain,
  lowerRetention,
  revokedPasswords,
  unfinishedRestore,
  roleWarnings,
  keptJobs,
  staleLedger,
  mayDisconnect,
  uncertainTransactions,
  missingServices,
  unverifiedSettings,
  newRunbooks,
  rollouts,
  membersDown,
];

export interface Checked {
  readonly events: readonly RunEvent[];
  readonly refusals: readonly Refusal[];
}

function subjectOf(
  planning: PlanDeps,
  prepared: Prepared,
  run: RunState,
  nodes: readonly InstanceState[],
): CheckedPlan {
  if (run.created === null) throw new Error('the run was never started');
  return { planning, prepared, run, created: run.created, nodes, uses: [...new Set(nodes.map(({ use }) => use))] };
}

/** Runs every check on nodes that have just been planned. The caller records the events. */
export async function checkPlan(
  planning: PlanDeps,
  prepared: Prepared,
  run: RunState,
  nodes = run.instances.values(),
): Promise<Checked> {
  let plan = subjectOf(planning, prepared, run, nodes);
  const events: (readonly RunEvent[])[] = [];
  const refusals: (readonly Refusal[])[] = [];
  for (const check of CHECKS) {
    const reported = (await check.report?.(plan)) ?? [];
    events.push(reported);
    refusals.push((await check.refuse?.(plan)) ?? []);
    plan = after(reported, plan);
  }
  return { events: events.flat(), refusals: refusals.flat() };
}

function after(events: readonly RunEvent[], plan: CheckedPlan): CheckedPlan {
  const run = events.reduce<RunState>((state, body) => reduce(state, { body }), plan.run);
  if (run === plan.run) return plan;
  return { ...plan, run, nodes: plan.nodes.map((node) => run.instances.get(node.instance) ?? node) };
}

/** Returns the first reason not to apply a plan that passed the checks earlier. */
export async function recheckPlan(planning: PlanDeps, prepared: Prepared, run: RunState): Promise<Refusal | undefined> {
  const plan = subjectOf(planning, prepared, run, run.instances.values());
  for (const check of CHECKS) {
    const [refusal] = (await check.refuse?.(plan)) ?? [];
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}
