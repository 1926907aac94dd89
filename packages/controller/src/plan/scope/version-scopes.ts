import type { Input, RunScope } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import { appliedStates, sitesOnHosts } from '../../store/applied/applied-state.ts';
import type { Database } from '../../store/core/database.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { reachOfVersion, type SourceApply } from '../history/site-version.ts';

/**
 * Returns the limits on secrets, certificate names and facts that stay with an applied version when another operator or
 * a schedule evaluates it. It already runs as root on its hosts, so it may read their files.
 */
export const scopesOfVersion = ({ scopes = [] }: SourceApply): readonly RunScope[] =>
  scopes.map(({ operator, grants }) => ({ operator, grants: grants.map((grant) => ({ ...grant, readFiles: true })) }));

/**
 * Returns the limits for a recipe that runs a limited operator's applied bundle on that operator's hosts. If the use also
 * has other members, the caller supplied the same bundle and vouches for it.
 */
export async function scopesOfRecipe(
  database: Database,
  { intent, bundle }: Input<'runs.start'>,
): Promise<readonly RunScope[]> {
  if (intent.is !== 'recipe') return [];
  return flatMapAsync(await sitesOnHosts(database), async (site) => {
    const members = (await appliedStates(database, site)).filter(
      ({ instance }) => partsOfInstance(instance).use === intent.use,
    );
    const source = members.find((member) => member.bundle === bundle)?.sourceRun;
    const version = source && (await createdOf(database, source));
    if (!version) return [];
    const reach = reachOfVersion(database, version);
    return members.every(({ instance }) => reach?.has(partsOfInstance(instance).host) ?? true)
      ? scopesOfVersion(version)
      : [];
  });
}
