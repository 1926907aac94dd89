import type { PatchOptions, RecipeRequest, RunEventOf, RunIntent } from '@rolecall/protocol';
import type { RunState } from './state.ts';

type RecipeIntent = Extract<RunIntent, { readonly is: 'recipe' }>;

export const recipeRequestOf = ({ is: _, ...request }: RecipeIntent): RecipeRequest => request;

/** Returns a run's recipe, or undefined if it is not a recipe run. */
export const recipeIn = (run: Pick<RunState, 'created'>): RecipeIntent | undefined =>
  run.created?.intent.is === 'recipe' ? run.created.intent : undefined;

/** Returns a run's patch options, or undefined if it is not a patch run. */
export function patchIn({ created }: Pick<RunState, 'created'>): PatchOptions | undefined {
  const { intent } = created ?? {};
  return intent?.is === 'patch' ? intent : undefined;
}

/** Whether the operator passed `--allow-downtime`. */
export const allowsDowntime = ({ created }: Pick<RunState, 'created'>): boolean => created?.allowDowntime === true;

/** Whether the controller started a run whose plan no person has approved. Release 0.2.0 recorded no cause. */
export const isUnseen = ({ created }: Pick<RunState, 'created'>): boolean =>
  created?.approvedBy === undefined &&
  ((created?.cause ?? created?.repeats) !== undefined || created?.operator === 'schedule');

/** Release 0.2.0 recorded no cause, but named the operator after the followed site. */
export const isFromCommit = ({ cause, operator, intent, git }: RunEventOf<'created'>): boolean =>
  cause === 'commit' || (intent.is === 'converge' && git !== undefined && /^git-.+-[0-9a-f]{6}$/.test(operator));

/** Whether a job may run again with an earlier key. In an automatic change, a key only goes back with the list of hosts. */
export const mayRepeatJobs = (run: Pick<RunState, 'created'>): boolean =>
  !isUnseen(run) || run.created?.cause === 'automatic';
