import type { Catalog, InstanceId, Sha256 } from '@rolecall/protocol';
import { instanceId, partsOfInstance, resourceId } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { appliedOf } from '../../store/applied/applied.ts';
import { storePassingOn } from '../catalog/catalog.ts';
import { mapWithConcurrency } from '../map-with-concurrency.ts';
import type { PreparedInstance } from '../prepared.ts';
import type { Claims } from './conflicts.ts';

/** These resources are in a cluster, and their host only applies them. */
const IS_IN_CLUSTER = /^kubernetes\./;

/**
 * Hands over resources that moved from one instance to another on the same host, or, if they are in a cluster, to
 * another host of their use. The previous owner's catalog lists them, so the agent neither removes nor recreates them.
 * The catalog recorded as applied omits that list, so the handover does not affect the next plan.
 */
export async function handOverResources(
  { database, blobs }: Pick<Services, 'database' | 'blobs'>,
  site: string,
  claims: Claims,
  instances: readonly PreparedInstance[],
  membersOf: (instance: InstanceId) => readonly InstanceId[],
): Promise<readonly PreparedInstance[]> {
  const applied = await appliedOf(database, site);
  const planned = new Set(instances.flatMap(({ instance, catalog }) => (catalog === null ? [] : instance)));
  const successorOf = ({ instance, gone }: PreparedInstance, id: string): InstanceId | undefined =>
    membersOf(instance).find(
      (member) =>
        claims.claimantOf(partsOfInstance(member).host, id) !== undefined ||
        // The resources of a member that is not in this plan are unknown.
        (gone && !planned.has(member)),
    );
  return mapWithConcurrency(instances, async (prepared) => {
    const { instance, host, catalog, formerly } = prepared;
    const former = [instance, ...formerly].flatMap((name) => applied.get(name) ?? []);
    if (catalog === null || former.every((hash) => hash === catalog)) return prepared;
    const own = new Set(await idsIn(blobs, catalog));
    const passed = [...new Set(await flatMapAsync(former, async (hash) => idsIn(blobs, hash)))].flatMap((id) => {
      if (own.has(id)) return [];
      const use = claims.claimantOf(host, id);
      const successor = IS_IN_CLUSTER.test(id) ? successorOf(prepared, id) : undefined;
      const newOwner = use === undefined ? successor : instanceId(use, host);
      return newOwner === undefined || newOwner === instance ? [] : [{ id, instance: newOwner }];
    });
    return passed.length === 0
      ? prepared
      : { ...prepared, catalog: await storePassingOn(blobs, host, catalog, passed) };
  });
}

const idsIn = async (blobs: Services['blobs'], hash: Sha256): Promise<readonly Passed['id'][]> =>
  (await resourcesIn(blobs, hash)).map(({ kind, key }) => resourceId(kind, key));

type Passed = NonNullable<Catalog['elsewhere']>[number];
