import { refuse } from '../../error.ts';
import type { Recipe, RecipeContext, Restoring } from '../../recipe.ts';
import { isDerived } from '../declaration.ts';
import { backUpToController, backUpToRepository } from './backup.ts';
import { derivedRestore, restoreFromController } from './derived-restore.ts';
import { backupIdOf, openingSteps, storedBackup, withTools } from './from-repository.ts';
import type { Operation } from './tools.ts';

/** Evaluates the role's own recipe, with changes to its context. */
type OwnRecipe = (changes?: Partial<RecipeContext<unknown, unknown> & Restoring>) => Recipe;

function backup(operation: Operation, own: OwnRecipe): Recipe {
  const { backups, definition, use, given } = operation;
  if (backups !== undefined && (given.to ?? 'repository') === 'repository')
    return backUpToRepository(operation, backups);
  const isOwn = definition.recipes?.backup !== undefined;
  // Without a repository, `--to` is an option of the role like any other.
  if (isOwn && backups === undefined) return own();
  const { to = 'controller', ...others } = given;
  if (isOwn && to === 'controller') return own({ given: others });
  if (to !== 'controller') refuse(`cannot back up ${use} to "${to}": use --to controller, or omit it`);
  if (isDerived(definition)) return backUpToController(operation);
  return refuse(`${use} cannot be backed up to the controller's disk: set a \`repository\` in \`backups\`, and apply`);
}

function restore(operation: Operation, own: OwnRecipe): Recipe {
  const { backups, definition, use, recipe } = operation;
  const isOwn = definition.recipes?.[recipe] !== undefined;
  const id = backupIdOf(operation);
  if (id === undefined) {
    if (!isOwn) return restoreFromController(operation);
    return backups !== undefined && recipe === 'restore' ? withTools(operation, own()) : own();
  }
  if (backups === undefined) refuse(`the backup ${id} is in a repository, but ${use} has none: set it in \`backups\``);
  const stored = storedBackup(operation, id);
  return withTools(
    operation,
    isOwn ? own({ stored }) : derivedRestore(operation, stored),
    openingSteps(operation, stored),
  );
}

/** Returns the backup, restore or drill of a role that declares `backup`. */
export const chooseRecipe = (operation: Operation, own: OwnRecipe): Recipe =>
  operation.recipe === 'backup' ? backup(operation, own) : restore(operation, own);
