import { isDeepStrictEqual } from 'node:util';
import { type HostName, type Input, type RecipeRequest, recipeHolder } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { recipeTitle } from '@rolecall/protocol/recipe-title';
import type { Database } from '../../store/core/database.ts';
import { heldLocks } from '../../store/runs/locks.ts';
import { recipeIn } from '../state/intent.ts';
import { stateOf } from '../state/plan-run.ts';
import { inheritedParameters, resumedRuns } from '../state/resume.ts';
import { newRunId } from '../state/run-id.ts';
import type { RunState } from '../state/state.ts';
import { hostsSince } from './restore-attempts.ts';

/**
 * Turns a request into a resume if the same recipe failed earlier and still holds its locks. The original ticket is
 * reused, so that run-once steps are not repeated, unless they restored another backup or onto a host that is lost.
 * A restore whose hosts are all lost starts afresh.
 * @throws ControllerError `recipe_unfinished` if the earlier run targeted different hosts, `not_resumable` if one of its
 * site parameters is missing
 */
export async function continueRecipe(
  database: Database,
  request: Input<'runs.start'>,
  site: string,
): Promise<Input<'runs.start'>> {
  const { intent } = request;
  if (intent.is !== 'recipe') return request;
  const holder = recipeHolder(intent);
  const kept = (await heldLocks(database)).find((lock) => lock.holder === holder && lock.site === site && !lock.open);
  const afresh = { ...request, intent: { ...intent, ticket: newRunId(), former: 'none' as const } };
  if (kept === undefined) return afresh;
  const earlier = await stateOf(database, kept.run);
  const hosts = intent.recipe === 'restore' ? await hostsSince(database, earlier) : undefined;
  const hasLostHosts = hosts !== undefined && hosts.lost.length > 0;
  if (hasLostHosts && hosts.same.size === 0) return afresh;
  const before = recipeIn(earlier);
  if (before !== undefined && (before.to !== intent.to || !sameHosts(before.on, intent.on))) {
    const same = before.on === undefined ? 'host' : 'hosts';
    throw new ControllerError(
      'recipe_unfinished',
      `${recipeTitle(before)} from run ${kept.run} is unfinished: resume it with the same ${same}, or abandon it`,
      { hint: `if that host is also lost, abandon it with: controller locks release ${kept.name}` },
    );
  }
  const former = (await resumedRuns(database, kept.run)).some(passedNoReturn) ? 'passed' : 'begun';
  const ticket = before?.ticket == null || hasLostHosts || hasOtherBackup(before, intent) ? newRunId() : before.ticket;
  const inherited = earlier.created && inheritedParameters(request, earlier.created);
  return { ...inherited, ...request, resumes: kept.run, intent: { ...intent, ticket, former } };
}

/** Any argument may select the data, except `unarchived`, which confirms the result of a PostgreSQL restore. */
const selectionOf = (given: RecipeRequest['given']) => ({ ...given, unarchived: undefined });

const hasOtherBackup = (before: RecipeRequest, { recipe, given }: RecipeRequest): boolean =>
  (recipe === 'restore' || recipe === 'drill') && !isDeepStrictEqual(selectionOf(before.given), selectionOf(given));

/** Whether two lists contain the same hosts, in any order. */
const sameHosts = (a: readonly HostName[] = [], b: readonly HostName[] = []): boolean =>
  a.toSorted().join() === b.toSorted().join();

/** Whether a run, or a run that it resumed, passed its point of no return. */
const passedNoReturn = (run: RunState): boolean =>
  recipeIn(run)?.former === 'passed' || run.instances.values().some(({ passed }) => passed);
