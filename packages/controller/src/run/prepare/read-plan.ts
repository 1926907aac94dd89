import { missingServiceNotes } from '../../plan/changes/missing-services.ts';
import {
  dangersIn,
  mapWithConcurrency,
  type PlanDeps,
  readInstance,
  uncertainTransactionNotes,
} from '../../plan/index.ts';
import { refreshLists } from '../../plan/patch/refresh-lists.ts';
import { whyPatchIsIncomplete } from '../../plan/patch/shortfalls.ts';
import { appliedOf, unprovenOf } from '../../store/applied/applied.ts';
import { driftFromPlan } from '../applied/drift-check.ts';
import { mismatchNotes } from '../applied/mismatch.ts';
import { restartedTogether } from '../schedule/together.ts';
import { finishedWith, openingEvents, planOutcome } from '../state/plan-run.ts';
import type { RunLog } from '../state/run-log.ts';
import { runbookNotes } from '../versions/runbook-notes.ts';
import { jointRemovalNotes } from './joint-removals.ts';
import { keptContentNotes } from './kept-contents.ts';
import type { PlanMade } from './make-plan.ts';
import { missedTriggerNotes } from './missed-triggers.ts';
import { partialChangeError } from './partial-change.ts';
import { availabilityWarnings, whyNotRemoveMember } from './plan-availability.ts';
import { planInterruptions } from './plan-interruptions.ts';
import { rolloutEvents } from './plan-rollouts.ts';
import { refusedRemovals } from './refused-removals.ts';
import { reviewNotes, settleReview } from './review.ts';
import { uncheckedRemovalNotes } from './unchecked-removals.ts';
import { unverifiedSettingNotes } from './unverified-settings.ts';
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
    await log.appendTogether([event, ...dangersIn(event)], ...drift);
    return event;
  });
  const scoped = planningOf(planning, log.state);
  const interruptions = await planInterruptions(scoped, log.state, prepared);
  if (interruptions.events.length > 0) await log.appendAll(interruptions.events);
  const refused =
    interruptions.refused[0]?.fault ??
    (await partialChangeError(scoped, log.state)) ??
    (await whyNotRemoveMember(scoped, log.state, prepared)) ??
    (await refusedRemovals(planning.services, log.state))[0]?.fault ??
    (await settleReview(planning.services, log.state, prepared.site));
  if (refused !== undefined) return log.append(finishedWith(refused));
  await log.appendAll([
    ...(await mismatchNotes(database, log.state)),
    ...log.state.instances
      .values()
      .flatMap((node) => uncertainTransactionNotes(node, log.state.instances.onHost(node.host))),
    ...missingServiceNotes(planned),
    ...keptContentNotes(log.state),
    ...(await jointRemovalNotes(planning.services, log.state)),
    ...(await missedTriggerNotes(planning.services, log.state)),
    ...(await uncheckedRemovalNotes(planning.services, log.state)),
    ...(await reviewNotes(planning.services, log.state, prepared.site)),
    ...(await unverifiedSettingNotes(planning, log.state, prepared.site)),
    ...restartedTogether(log.state),
    ...(await runbookNotes(database, log.state, prepared.site)),
    ...(await rolloutEvents(planning.services, log.state, prepared)),
    ...(await availabilityWarnings(scoped, log.state, prepared)),
    {
      event: 'finished',
      outcome: planOutcome(planned),
      fault: await whyPatchIsIncomplete(database, log.state.created, planned),
    },
  ]);
}
