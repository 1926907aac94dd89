import { refuse } from '../../error.ts';
import type { Recipe, RecipeContext, Restoring, Upgrading } from '../../recipe.ts';
import { isDerived } from '../declaration.ts';
import { backUpToController, backUpToRepository } from './backup.ts';
import { derivedRestore, restoreFromController } from './derived-restore.ts';
import { backupIdOf, openingSteps, storedBackup, withTools } from './from-repository.ts';
import type { Operation } from './tools.ts';

/** Evaluates the role's own recipe, with changes to its context. */
type OwnRecipe = (changes?: Partial<RecipeContext<unknown, unknown> & Restoring & Upgrading>) => Recipe;

/** Returns undefined if the role's recipe ignores `--to`, which means that it has no destinations of its own. */
function toOwnDestination({ given }: Operation, own: OwnRecipe): Recipe | undefined {
  let isRead = false;
  const get = (): string | undefined => {
    isRead = true;
    return given.to;
  };
  const recipe = own({ given: Object.defineProperty({ ...given }, 'to', { get, enumerable: false }) });
  return isRead ? recipe : undefined;
}

function backup(operation: Operation, own: OwnRecipe): Recipe {
  const { backups, definition, use, given } = operation;
  if (backups !== undefined && (given.to ?? 'repository') === 'repository')
    return backUpToRepository(operation, backups);
  const isOwn = definition.recipes?.backup !== undefined;
  // Without a repository, `--to` is an option of the role like any other.
  if (isOwn && backups === undefined) return own();
  const { to = 'controller', ...others } = given;
  if (isOwn && to === 'controller') return own({ given: others });
  const elsewhere = isOwn ? toOwnDestination(operation, own) : undefined;
  if (elsewhere !== undefined) return elsewhere;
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

function upgrade(operation: Operation, own: OwnRecipe): Recipe {
  const { backups } = operation;
  return own(backups && { repositoryBackup: () => backUpToRepository(operation, backups).steps });
}

/** Returns the backup, restore, drill or upgrade of a role that declares `backup`. */
export const chooseRecipe = (operation: Operation, own: OwnRecipe): Recipe =>
  ({ backup, restore, drill: restore, upgrade })[operation.recipe](operation, own);
