import type { Input } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { ControllerError } from '@rolecall/protocol/controller-error';
import {
  type PlanDeps,
  type Prepared,
  type PreparedInstance,
  refuseOthers,
  refuseUnmet,
  siteOfRecipe,
} from '../../plan/index.ts';
import { withLimitsOf } from '../../plan/scope/confined.ts';
import type { Reach } from '../../query/reach.ts';
import { appliedOf } from '../../store/applied/applied.ts';
import { asResumed, resumedRuns, unfinishedInstances } from '../state/resume.ts';
import { newRunId } from '../state/run-id.ts';
import { checkJoiningHosts, checkStoredPreflight } from './before-apply.ts';
import { checkLimit } from './check-limit.ts';
import { continueRecipe } from './continue-recipe.ts';
import { refuseEmptyLimit, refuseEmptyPatch } from './empty-limit.ts';
import { checkRollouts } from './plan-rollouts.ts';
import { prepareRun } from './prepare-run.ts';
import { refuseUndoingRotation } from './undo/rotated-secrets.ts';

/** A prepared plan, before any host has been compared with its catalog. */
export interface PlanMade {
  /** The effective request. For a recipe, it includes the ticket and the run being resumed. */
  readonly request: Input<'runs.start'>;
  readonly prepared: Prepared;
  readonly left: readonly PreparedInstance[];
}

/**
 * Prepares a plan. No run is created if the request is rejected.
 * @throws ControllerError
 */
export async function makePlan(planning: PlanDeps, input: Input<'runs.start'>, reach?: Reach): Promise<PlanMade> {
  const { database } = planning.services;
  if ((input.rollout ?? input.overrideWindow) !== undefined && !['converge', 'patch'].includes(input.intent.is)) {
    throw new ControllerError('bad_rollout', 'rollout options are only supported when applying a site or patching');
  }
  if (input.intent.is === 'recipe') {
    const site = await planning.evaluatorOf(input.bundle).ask({ call: 'site' });
    const request = await continueRecipe(database, input, siteOfRecipe(site.name, input.intent));
    const prepared = await prepareRun(planning, request);
    await refuseOthers(planning.services, prepared.site, prepared.instances);
    await refuseUnmet(planning, prepared);
    const notes = await checkJoiningHosts(planning, prepared, request);
    return { request, prepared: { ...prepared, notes: [...prepared.notes, ...notes] }, left: prepared.instances };
  }
  if (input.intent.is === 'patch') {
    await checkLimit(planning, input.limit, reach);
    if (input.limit !== null) await refuseEmptyPatch(planning, input.limit);
    const request = { ...input, intent: { ...input.intent, ticket: newRunId() } };
    const prepared = await prepareRun(planning, request);
    return { request, prepared, left: prepared.instances };
  }
  const resumed = input.resumes === null ? [] : await resumedRuns(database, input.resumes);
  const request = asResumed(input, resumed.at(-1)?.created);
  await checkStoredPreflight(planning, request);
  const prepared = await prepareRun(planning, request);
  if (request.intent.is === 'undo') await refuseUndoingRotation(planning.services, request.intent.run);
  for (const part of prepared.restores ?? [])
    await checkStoredPreflight(withLimitsOf(planning, part.version), { ...input, ...part, intent: { is: 'converge' } });
  const [finding] = request.intent.is === 'converge' ? checkRollouts(planning.services, prepared, request.rollout) : [];
  if (finding !== undefined)
    throw new ControllerError(finding.code as FaultCode, finding.message, finding.at ? { at: finding.at } : {});
  await checkLimit(planning, request.limit, reach, prepared.site);
  await refuseEmptyLimit(planning, request, prepared);
  await refuseOthers(planning.services, prepared.site, prepared.instances);
  const { site, instances } = prepared;
  const left =
    resumed.length === 0
      ? instances
      : unfinishedInstances(resumed, site.name, instances, await appliedOf(database, site.name));
  return { request, prepared, left };
}
