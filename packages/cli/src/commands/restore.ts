import type { Define } from '../define.ts';
import { type RecipeOptions, recipeOptions, runRecipe } from '../runs/run-recipe.ts';

/** `controller restore USE --from BACKUP`: recreates a cluster from a backup. */
export const define: Define = (command, context) => {
  recipeOptions(command)
    .argument('<use>', 'the cluster to restore, for example etcd')
    .option('--from <backup>', 'the backup: its id, "latest", or an artifact name or checksum')
    .action((what: string, options: RecipeOptions) => runRecipe('restore', context)({ what }, options));
};
