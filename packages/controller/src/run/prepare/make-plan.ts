import type { Input } from '@rolecall/protocol';
import { withLimitsOf } from '../../plan/confined.ts';
import {
  type PlanDeps,
  type Prepared,
  type PreparedInstance,
  refuseOthers,
  refuseUnmet,
  siteOfRecipe,
} from '../../plan/index.ts';
import type { Reach } from '../../query/reach.ts';
import { asResumed, leftBy, resumedRuns } from '../state/resume.ts';
import { newRunId } from '../state/run-id.ts';
import { refuseUnfit, refuseUnfitComing } from './before-apply.ts';
import { checkLimit } from './check-limit.ts';
import { continueRecipe } from './continue-recipe.ts';
import { refuseNobody } from './nobody.ts';
import { prepareRun } from './prepare-run.ts';

/** What is planned, before any host is asked what differs on it. */
export interface PlanMade {
  /** As it is carried out: a recipe with its ticket, and the run that it goes on with. */
  readonly request: Input<'runs.start'>;
  readonly prepared: Prepared;
  readonly left: readonly PreparedInstance[];
}

/** Works out what a plan is about. What is refused leaves no run behind. @throws ControllerError */
export async function makePlan(planning: PlanDeps, asked: Input<'runs.start'>, reach?: Reach): Promise<PlanMade> {
  const { database } = planning.services;
  if (asked.intent.is === 'recipe') {
    const site = await planning.evaluatorOf(asked.bundle).ask({ call: 'site' });
    const request = continueRecipe(database, asked, siteOfRecipe(site.name, asked.intent));
    const prepared = await prepareRun(planning, request);
    refuseOthers(planning.services, prepared.site, prepared.instances);
    await refuseUnmet(planning, prepared);
    const notes = await refuseUnfitComing(planning, prepared, request);
    return { request, prepared: { ...prepared, notes: [...prepared.notes, ...notes] }, left: prepared.instances };
  }
  if (asked.intent.is === 'patch') {
    checkLimit(planning, asked.limit, reach);
    const request = { ...asked, intent: { ...asked.intent, ticket: newRunId() } };
    const prepared = await prepareRun(planning, request);
    return { request, prepared, left: prepared.instances };
  }
  const resumed = asked.resumes === null ? [] : resumedRuns(database, asked.resumes);
  const request = asResumed(asked, resumed.at(-1)?.created);
  await refuseUnfit(planning, request);
  const prepared = await prepareRun(planning, request);
  for (const part of prepared.restores ?? [])
    await refuseUnfit(withLimitsOf(planning, part.version), { ...asked, ...part, intent: { is: 'converge' } });
  checkLimit(planning, request.limit, reach, prepared.site);
  refuseNobody(planning, request, prepared);
  refuseOthers(planning.services, prepared.site, prepared.instances);
  return { request, prepared, left: leftBy(resumed, prepared.site.name, prepared.instances) };
}
