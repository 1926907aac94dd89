import type { JsonObject, RecipeName } from '@rolecall/protocol';
import {
  BACKUPS_PARAM,
  type BackupRepository,
  type BackupSettings,
  subRepository,
} from '@rolecall/protocol/backups/settings';
import { revive } from '../plain.ts';
import type { Secret } from '../secret.ts';
import { NATIVE_DIRECTORY } from './program-settings.ts';

/** Among the parameters of a recipe's `step.apply`, the name of the recipe. */
export const RECIPE_PARAM = '$recipe';

/** The `backups` setting of a use that has a repository. */
export interface ClusterBackups extends BackupSettings<Secret> {
  readonly repository: BackupRepository<Secret>;
  /** The cluster's directory for the service's own backup tool. */
  readonly native: BackupRepository<Secret>;
  readonly key: Secret;
  readonly clusterId: Secret;
  /** The recipe that is applying the role. In a `drill`, the service must not write to the repository. */
  readonly recipe: RecipeName | undefined;
}

/** Separates the role's own parameters from the `backups` setting. */
export function splitParams(all: JsonObject): { readonly params: unknown; readonly backups?: ClusterBackups } {
  const { [BACKUPS_PARAM]: given, [RECIPE_PARAM]: recipe, ...params } = revive(all) as Record<string, unknown>;
  const { repository, cluster } = (given || {}) as Partial<BackupSettings<Secret>>;
  if (repository === undefined) return { params };
  const native = subRepository(repository, `${cluster}/${NATIVE_DIRECTORY}`);
  return { params, backups: { ...(given as object), native, recipe } as ClusterBackups };
}
