import type { Catalog, InstanceId, Sha256 } from '@rolecall/protocol';
import { instanceId, resourceId } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { appliedOf } from '../../store/applied/applied.ts';
import { storePassingOn } from '../catalog/catalog.ts';
import { mapWithConcurrency } from '../map-with-concurrency.ts';
import type { PreparedInstance } from '../prepared.ts';
import type { Claims } from './conflicts.ts';

/**
 * Hands over resources that moved from one instance to another on the same host. The previous owner's catalog lists
 * them, so the agent neither removes nor recreates them. The catalog recorded as applied omits that list, so the
 * handover does not affect the next plan.
 */
export async function handOverResources(
  { database, blobs }: Pick<Services, 'database' | 'blobs'>,
  site: string,
  claims: Claims,
  instances: readonly PreparedInstance[],
): Promise<readonly PreparedInstance[]> {
  const applied = await appliedOf(database, site);
  return mapWithConcurrency(instances, async (prepared) => {
    const { instance, host, catalog, formerly } = prepared;
    const former = [instance, ...formerly].flatMap((name) => applied.get(name) ?? []);
    if (catalog === null || former.every((hash) => hash === catalog)) return prepared;
    const own = new Set(await idsIn(blobs, catalog));
    const passed = [...new Set(await flatMapAsync(former, async (hash) => idsIn(blobs, hash)))].flatMap((id) => {
      const use = own.has(id) ? undefined : claims.claimantOf(host, id);
      const newOwner = use === undefined ? instance : instanceId(use, host);
      return newOwner === instance ? [] : [{ id, instance: newOwner as InstanceId }];
    });
    return passed.length === 0
      ? prepared
      : { ...prepared, catalog: await storePassingOn(blobs, host, catalog, passed) };
  });
}

const idsIn = async (blobs: Services['blobs'], hash: Sha256): Promise<readonly Passed['id'][]> =>
  (await resourcesIn(blobs, hash)).map(({ kind, key }) => resourceId(kind, key));

type Passed = NonNullable<Catalog['elsewhere']>[number];
