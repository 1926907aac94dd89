import type { PatchWish, RecipeWish, RunIntent } from '@rolecall/protocol';
import type { RunState } from './state.ts';

type RecipeIntent = Extract<RunIntent, { readonly is: 'recipe' }>;

export const wishOf = ({ is: _, ...wish }: RecipeIntent): RecipeWish => wish;

/** The recipe that a run is for; nothing in one that is for something else. */
export const recipeIn = (run: Pick<RunState, 'created'>): RecipeIntent | undefined =>
  run.created?.intent.is === 'recipe' ? run.created.intent : undefined;

/** How hosts are patched in a run; nothing in one that is for something else. */
export function patchIn({ created }: Pick<RunState, 'created'>): PatchWish | undefined {
  const { intent } = created ?? {};
  return intent?.is === 'patch' ? intent : undefined;
}

/** Whether the operator passed `--allow-downtime`. */
export const allowsDowntime = ({ created }: Pick<RunState, 'created'>): boolean => created?.allowDowntime === true;
