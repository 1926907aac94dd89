import { mapWithConcurrency, type PlanDeps, readInstance } from '../../plan/index.ts';
import { refreshLists } from '../../plan/patch/refresh-lists.ts';
import { whyPatchIsIncomplete } from '../../plan/patch/shortfalls.ts';
import { appliedOf, unprovenOf } from '../../store/applied/applied.ts';
import { driftFromPlan } from '../applied/drift-check.ts';
import { finishedWith, openingEvents, planOutcome } from '../state/plan-run.ts';
import type { RunLog } from '../state/run-log.ts';
import { checkPlan } from './checks/checks.ts';
import type { PlanMade } from './make-plan.ts';
import { reviewNotes, settleReview } from './review.ts';
import { planningOf } from './within.ts';

/** Has every host compare its state with its catalog, writes the results to the plan's log, and finishes the plan. */
export async function readPlan(planning: PlanDeps, log: RunLog, { prepared, left }: PlanMade): Promise<void> {
  const [{ database }, site] = [planning.services, prepared.site.name];
  const started = Date.now();
  await log.appendAll(openingEvents(prepared, left, await appliedOf(database, site), await unprovenOf(database, site)));
  const withRefreshResult = await refreshLists(planning.services, log.state.created, left);
  const planned = await mapWithConcurrency(left, async (instance) => {
    const event = withRefreshResult(await readInstance(planning, prepared, instance, log.state.created?.simulate));
    const drift = await driftFromPlan(planning.services, log.state, event, started);
    await log.appendTogether([event], ...drift);
    return event;
  });
  const { events, refusals } = await checkPlan(planningOf(planning, log.state), prepared, log.state);
  const refused = refusals[0]?.fault ?? (await settleReview(planning.services, log.state, prepared.site));
  if (refused !== undefined) return log.appendAll([...events, finishedWith(refused)]);
  await log.appendAll([
    ...events,
    ...(await reviewNotes(planning.services, log.state, prepared.site)),
    {
      event: 'finished',
      outcome: planOutcome(planned),
      fault: await whyPatchIsIncomplete(database, log.state.created, planned),
    },
  ]);
}
