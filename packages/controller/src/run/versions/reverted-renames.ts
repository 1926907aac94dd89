import type { Sha256 } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import type { PlanDeps } from '../../plan/index.ts';
import { instanceVersions } from '../../store/versions/instance-versions.ts';

/**
 * Describes the applied renames that an older version of a site does not know. It would treat those uses as new, and run their
 * jobs again.
 */
export async function renamesRevertedBy(
  { services, evaluatorOf }: PlanDeps,
  site: string,
  older: Sha256,
): Promise<readonly string[]> {
  const { uses, moved } = await evaluatorOf(older).ask({ call: 'site' });
  const current = await instanceVersions(services.database, site);
  const applied = new Set<string>(current.map(({ instance }) => partsOfInstance(instance).use));
  const declares = (name: string) => uses.some(({ use }) => use === name);
  if (uses.every(({ use }) => applied.has(use))) return [];
  return flatMapAsync([...new Set(current.map(({ bundle }) => bundle))], async (bundle) =>
    Object.entries((await evaluatorOf(bundle).ask({ call: 'site' })).moved.uses)
      .filter(
        ([former, name]) =>
          declares(former) && !applied.has(former) && !declares(name) && !Object.hasOwn(moved.uses, name),
      )
      .map(([former, name]) => `${name} would be removed, and created again under its previous name ${former}`),
  );
}
