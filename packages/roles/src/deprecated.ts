// Released names that have been replaced. They keep working, but the SDK reference omits them.
import { bootstrapNode } from './agree.ts';
import { inProgress, type Progress, passWithWarning, type Warning } from './ask.ts';
import { requireFact } from './require-fact.ts';
import { type PlaceholderInput, placeholderRole } from './role.ts';
import { statelessRecipes } from './stateless-recipes.ts';

/** @deprecated Use `bootstrapNode`. */
export const founder: typeof bootstrapNode = bootstrapNode;

/** @deprecated Use `requireFact`. */
export const known: typeof requireFact = requireFact;

/** @deprecated Use `inProgress`. */
export const moving: typeof inProgress = inProgress;

/** @deprecated Use `Progress`. */
export type Moving = Progress;

/** @deprecated Use `passWithWarning`. */
export const noted: typeof passWithWarning = passWithWarning;

/** @deprecated Use `Warning`. */
export type Noted = Warning;

/** @deprecated Use `statelessRecipes`. */
export const withoutData: typeof statelessRecipes = statelessRecipes;

/** @deprecated Use `placeholderRole`. */
export const declareRole: typeof placeholderRole = placeholderRole;

/** @deprecated Use `PlaceholderInput`. */
export type Declaration = PlaceholderInput;
