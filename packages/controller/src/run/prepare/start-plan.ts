import type { HostName, Input, RunId } from '@rolecall/protocol';
import { type PlanDeps, withoutApproval } from '../../plan/index.ts';
import { createdOf } from '../../store/runs.ts';
import type { RunLog } from '../state/run-log.ts';
import { auditPlan } from './before-apply.ts';
import { readPlan } from './read-plan.ts';
import { createPlan, hostsOf } from './start.ts';
import { type Limits, makePlanWithin, planningOf } from './within.ts';

/** A plan that has a run, and has yet to read its hosts. */
export interface StartedPlan {
  readonly run: RunId;
  read(log: RunLog): Promise<void>;
}

/** Works out a plan within the operator's limits, and records it in the audit chain. */
export async function startPlan(
  deps: PlanDeps,
  asked: Input<'runs.start'>,
  operator: string,
  limits: Limits,
): Promise<StartedPlan> {
  const { database, audit } = deps.services;
  const { needsApproval } = limits;
  let unapproved = false;
  const covers = (host: HostName): boolean => {
    const isCovered = needsApproval?.([host]) === true;
    unapproved ||= isCovered;
    return isCovered;
  };
  const planning = needsApproval === undefined ? deps : withoutApproval(deps, covers, asked.intent.is === 'recipe');
  const made = await makePlanWithin(planning, asked, operator, limits).catch((error: unknown) => {
    // It may have put questions to hosts before it was refused.
    audit.record({ operator, verb: 'plan', subject: `bundle ${asked.bundle.slice(0, 12)} (refused)` });
    throw error;
  });
  const { request, prepared } = made;
  unapproved ||= needsApproval?.(prepared.instances.flatMap(hostsOf)) === true;
  const scope = { within: limits.reach?.where, scopes: limits.scopes };
  const run = createPlan(database, { ...request, unapproved }, prepared.site.name, operator, scope);
  auditPlan(audit, createdOf(database, run) ?? null, run, operator);
  return { run, read: (log) => readPlan(planningOf(planning, log.state), log, made) };
}
