import type { CatalogResource, HostName, Sha256 } from '@rolecall/protocol';
import type { EarlyInstall } from '@rolecall/protocol/preparation';
import { unitName } from '@rolecall/resources/unit-name';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { appliedRowsOn } from '../../store/applied/applied.ts';
import { isSiteService } from '../state/first-start.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { hasBegunChange, isClusterMember } from '../state/instance-status.ts';

type Signs = Pick<EarlyInstall, 'units' | 'directories'>;

const runsService = (resource: CatalogResource): boolean =>
  isSiteService(resource) && resource.params.running !== false && resource.params.masked !== true;

const mayHoldData = ({ kind, params: { owner = 'root' } }: CatalogResource): boolean =>
  kind === 'directory' && owner !== 'root';

/**
 * Returns undefined unless the plan found the host empty, and no site has a service there. Otherwise returns the signs of
 * use that the agent must look for, because the plan may be old. `onHost` lists the run's instances there.
 */
export async function signsOfUse(
  { database, blobs }: Services,
  host: HostName,
  onHost: readonly InstanceState[],
): Promise<Signs | undefined> {
  const servicesIn = async (catalog: Sha256) => (await resourcesIn(blobs, catalog)).filter(runsService);
  const members = onHost.filter(({ job }) => job === null);
  const newInRun = new Set(members.flatMap(({ instance, applied }) => (applied === null ? instance : [])));
  for (const { instance, catalog } of await appliedRowsOn(database, host))
    if (!newInRun.has(instance) && (await servicesIn(catalog)).length > 0) return undefined;
  const signs: Signs = { units: [], directories: [] };
  for (const member of members) {
    const { catalog, planned, preparation } = member;
    if (catalog === null || (isClusterMember(member) && hasBegunChange(member))) return undefined;
    const resources = await resourcesIn(blobs, catalog);
    const services = planned?.changes.filter(isSiteService) ?? [];
    const isCreated = ({ key }: CatalogResource): boolean => services.some((change) => change.key === key);
    if (services.some(({ action }) => action !== 'create') || !resources.filter(runsService).every(isCreated))
      return undefined;
    // This run has put them there.
    if (hasBegunChange(member) || (preparation?.installed.length ?? 0) > 0) continue;
    signs.units.push(...services.map(({ key }) => unitName(key)));
    signs.directories.push(...resources.filter(mayHoldData).map(({ key }) => key));
  }
  return signs;
}
