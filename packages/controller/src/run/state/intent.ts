import type { PatchOptions, RecipeWish, RunIntent } from '@rolecall/protocol';
import type { RunState } from './state.ts';

type RecipeIntent = Extract<RunIntent, { readonly is: 'recipe' }>;

export const recipeRequestOf = ({ is: _, ...wish }: RecipeIntent): RecipeWish => wish;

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
