import type { InstanceId, SiteDocument } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Services } from '../../contract/services.ts';
import { appliedOf } from '../../store/applied/applied.ts';
import type { Database } from '../../store/core/database.ts';
import { type InstanceOwner, ownedByOthers } from '../../store/instances/instance-owners.ts';
import type { PreparedInstance } from '../prepared.ts';
import { rejectCrossSiteConflicts } from './cross-site-conflicts.ts';

type DesiredInstance = Pick<PreparedInstance, 'instance' | 'formerly' | 'host' | 'catalog' | 'job'>;

/**
 * Checks that a plan does not interfere with other sites on the same hosts.
 * @throws ControllerError `of_another_site` or `conflict` for the first problem
 */
export async function refuseOthers(
  stores: Pick<Services, 'database' | 'blobs'>,
  site: Pick<SiteDocument, 'name' | 'uses'>,
  instances: readonly DesiredInstance[],
): Promise<void> {
  await refuseOtherInstances(stores.database, site, instances);
  await rejectCrossSiteConflicts(stores, site.name, instances);
}

/**
 * Rejects instances whose current or former name belongs to another site. Hosts identify instances by name alone, so
 * this site would take over the other's instance and remove every resource that it does not declare.
 * @throws ControllerError `of_another_site` for the first such instance
 */
export async function refuseOtherInstances(
  database: Database,
  { name, uses }: Pick<SiteDocument, 'name' | 'uses'>,
  instances: Iterable<Pick<DesiredInstance, 'instance' | 'formerly' | 'job'>>,
): Promise<void> {
  const others = await ownedByOthers(database, name);
  if (others.size === 0) return;
  for (const { instance, formerly, job } of instances) {
    if (job !== null) continue;
    const owner = [instance, ...formerly].map((id) => others.get(id)).find((found) => found !== undefined);
    if (owner === undefined) continue;
    const { use } = partsOfInstance(instance);
    const at = uses.find((candidate) => candidate.use === use)?.source;
    throw new ControllerError('of_another_site', await ownershipMessage(database, name, owner), {
      at,
      hint: hintFor(name, owner),
    });
  }
}

async function ownershipMessage(
  database: Database,
  site: string,
  { instance, site: other, run, since }: InstanceOwner,
): Promise<string> {
  const day = new Date(since).toISOString().slice(0, 10);
  const how = (await isUp(database, other, instance)) ? 'applied' : 'started';
  return `${instance} belongs to site "${other}" (${how} ${day} in run ${run}), so "${site}" will not change it`;
}

const isUp = async (database: Database, site: string, instance: InstanceId): Promise<boolean> =>
  (await appliedOf(database, site)).has(instance);

const hintFor = (site: string, { instance, site: other }: InstanceOwner): string => {
  const { use, host } = partsOfInstance(instance);
  return `rename the use ({ as: '…' }) or assign it to another host. To transfer it, first remove ${use} from ${host} in "${other}" and apply, or run controller destroy on that site. If "${site}" is just a new name for "${other}", keep the old name`;
};
