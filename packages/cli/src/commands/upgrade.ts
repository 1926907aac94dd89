import type { Define } from '../define.ts';
import { downtimeOption } from '../options/plan-options.ts';
import { type RecipeOptions, recipeOptions, runRecipe } from '../runs/run-recipe.ts';

/** `controller upgrade USE`: upgrades a cluster to the version in the site, using its role's upgrade recipe. */
export const define: Define = (command, context) => {
  downtimeOption(recipeOptions(command))
    .argument('<use>', 'the cluster to upgrade, for example etcd')
    .action((what: string, options: RecipeOptions) => {
      if (options.site === undefined)
        context.stderr.write('Without --site, this installs the version in the last applied site.\n');
      return runRecipe('upgrade', context)({ what }, options);
    });
};
