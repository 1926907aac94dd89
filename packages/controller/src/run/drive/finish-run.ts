import { type Fault, type HostName, type RunId, recipeHolder, type Stage } from '@rolecall/protocol';
import { leavingOf } from '../../plan/recipe/concerned.ts';
import type { Change } from '../../store/commit.ts';
import { outcomeOf } from '../schedule/next.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { recipeIn } from '../state/intent.ts';
import type { RunLog, Written } from '../state/run-log.ts';
import type { RunState } from '../state/state.ts';
import { endOfDrill } from './end-drill.ts';

/** What is written as a step is handed out behind which there is no way back. What is staged can still be left at that. */
export function pointOfNoReturn(run: RunState, { step, passed, instance }: InstanceState, stage: Stage): Written {
  if (step === undefined || step.noReturn === null || passed || stage === 'stage') return { events: [], changes: [] };
  return { events: [{ event: 'passed', instance, what: step.noReturn }], changes: leavingMemberChanges(run) };
}

function leavingMemberChanges(run: RunState): readonly Change[] {
  const wish = recipeIn(run);
  const host = wish === undefined ? null : leavingOf(wish);
  if (run.created === null || wish === undefined || host === null) return [];
  const { site, run: id } = run.created;
  return [['noteLeft', { site, use: wish.use, host, successor: wish.to, run: id }]];
}

/** A run ends: a recipe that was carried out lets go of its locks, and one that was not keeps them for whoever goes on with it. */
export function finishRun(log: RunLog, fault: Fault | null = null): void {
  const outcome = fault === null ? outcomeOf(log.state) : 'failed';
  const { events, changes } = endOfRecipe(log.state, outcome === 'ok' || outcome === 'changed');
  log.appendAll([...events, { event: 'finished', outcome, fault }], ...changes);
}

function endOfRecipe(run: RunState, isDone: boolean): Written {
  const wish = recipeIn(run);
  if (run.created === null || wish === undefined) return { events: [], changes: [] };
  if (wish.recipe === 'drill') return endOfDrill(run.created, run.instances.values(), wish);
  if (!isDone) return { events: [], changes: [] };
  const { site, run: id } = run.created;
  const back: readonly Change[] = wish.to === null ? [] : [['forgetLeft', site, wish.use, wish.to]];
  return { events: [], changes: [...leavingMemberChanges(run), ...back, ['dropLocks', id, recipeHolder(wish)]] };
}

/** The ticket of a run in which a host works on a step that gives something to be kept under a name. */
export function keptBy(run: RunState, host: HostName, name: string): RunId | undefined {
  const isGiven = run.instances
    .values()
    .some((one) => one.step?.keeps === name && one.host === host && one.phase === 'working');
  return isGiven ? (recipeIn(run)?.ticket ?? undefined) : undefined;
}
