import type { Fault, RunEventOf } from '@rolecall/protocol';
import { DOWNTIME_HINT, listReasons } from '../../plan/downtime-refusal.ts';
import {
  HealthChecker,
  mapWithConcurrency,
  type PlanDeps,
  type Prepared,
  stillListed,
  whyNotStop,
} from '../../plan/index.ts';
import { needsHealthCheck } from '../schedule/availability.ts';
import { RoundIndex } from '../schedule/round-index.ts';
import { allowsDowntime, recipeIn } from '../state/intent.ts';
import type { RunState } from '../state/state.ts';
import { clusterOf } from './cluster-of.ts';

/** Warns about each cluster in which the plan would stop a member while others are down. The apply checks again before every stop. */
export async function availabilityWarnings(
  planning: PlanDeps,
  plan: RunState,
  prepared: Prepared,
): Promise<readonly RunEventOf<'noted'>[]> {
  const index = new RoundIndex(plan);
  const checker = new HealthChecker(planning);
  const warnings = await mapWithConcurrency([...plan.instances.byUse.keys()], async (use) => {
    const stopping = plan.instances.ofUse(use).filter((member) => needsHealthCheck(member, index));
    const cluster = clusterOf(plan, prepared, use);
    if (cluster === undefined || stopping.length === 0) return [];
    const subject = recipeIn(plan)?.host;
    const down = (await checker.findDown(cluster)).filter(({ instance }) => instance !== `${use}@${subject}`);
    if (stopping.every(({ host }) => whyNotStop(cluster, down, host) === undefined)) return [];
    const reasons = listReasons(stillListed(cluster, down).map(({ reason }) => reason));
    return [{ event: 'noted' as const, about: use, note: downMembersWarning(plan, reasons) }];
  });
  return warnings.flat();
}

export const downMembersWarning = (plan: RunState, reasons: string): string =>
  allowsDowntime(plan)
    ? `warning: ${reasons}. With --allow-downtime, healthy members are stopped anyway, which can interrupt the service`
    : `warning: ${reasons}. Until that is fixed, no healthy member will be stopped: ${DOWNTIME_HINT}`;

/**
 * Returns an error if a recipe may not remove a healthy member from its cluster now. Recipe steps stop the member with
 * their own commands, so this is checked before the first step. A resumed recipe is not checked again.
 */
export async function whyNotRemoveMember(
  planning: PlanDeps,
  run: Pick<RunState, 'created'>,
  prepared: Prepared,
): Promise<Fault | undefined> {
  const request = recipeIn(run);
  if (request === undefined || request.host === null || request.former !== 'none' || allowsDowntime(run))
    return undefined;
  const cluster = clusterOf(run, prepared, request.use);
  return cluster && whyNotStop(cluster, await new HealthChecker(planning).findDown(cluster), request.host);
}
