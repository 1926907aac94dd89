import type { HostName } from '@rolecall/protocol';
import type { Define } from '../define.ts';
import { type RecipeOptions, recipeOptions, runRecipe } from '../runs/run-recipe.ts';

interface DrillOptions extends RecipeOptions {
  readonly from: string;
  readonly on: readonly HostName[];
}

/** `controller drill USE --from BACKUP --on HOSTS`: tests a backup by restoring it on throwaway hosts. */
export const define: Define = (command, context) => {
  recipeOptions(command)
    .argument('<use>', 'the cluster whose backup to test, for example etcd')
    .requiredOption('--from <backup>', 'the backup: its id, "latest", or an artifact name or checksum')
    .requiredOption(
      '--on <hosts>',
      'comma-separated throwaway hosts, enrolled but not in the cluster',
      (text: string) => text.split(',').map((name) => name.trim() as HostName),
    )
    .action((what: string, options: DrillOptions) => runRecipe('drill', context)({ what }, options));
};
