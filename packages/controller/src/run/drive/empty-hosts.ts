import type { CatalogResource, HostName, InstanceId } from '@rolecall/protocol';
import { instanceId } from '@rolecall/protocol/id-parts';
import type { EarlyInstall } from '@rolecall/protocol/preparation';
import { unitName } from '@rolecall/resources/unit-name';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import { appliedRowsOn } from '../../store/applied/applied.ts';
import { isSiteService, plannedServicesOf } from '../state/first-start.ts';
import { hasBegunChange, isClusterMember } from '../state/instance-status.ts';
import type { DriverOptions } from './options.ts';

type Signs = Pick<EarlyInstall, 'units' | 'directories'>;

const runsService = (resource: CatalogResource): boolean =>
  isSiteService(resource) && resource.params.running !== false && resource.params.masked !== true;

/** A start guard names the data of its service in `RequiresMountsFor`. */
function dataDirectoriesOf({ kind, key, params: { owner = 'root', content } }: CatalogResource): readonly string[] {
  if (kind === 'directory') return owner === 'root' ? [] : [key];
  const required = kind === 'unit' ? /^RequiresMountsFor=(.*)/m.exec(String(content))?.[1] : undefined;
  return required?.match(/(?<=")\/[^"]+|(?<=^|\s)\/\S+/g) ?? [];
}

/**
 * Returns undefined unless the plan found the host empty, and no site has a service there. Otherwise returns the signs of
 * use that the agent must look for, because the plan may be old.
 */
export async function signsOfUse(
  { services, log, prepared }: DriverOptions,
  host: HostName,
): Promise<Signs | undefined> {
  const { database, blobs } = services;
  const { instances } = log.state;
  const applied = (await appliedRowsOn(database, host)).filter(
    ({ instance }) => instances.get(instance)?.applied !== null,
  );
  for (const { catalog } of applied) if ((await resourcesIn(blobs, catalog)).some(runsService)) return undefined;
  const isUnplanned = (id: InstanceId): boolean =>
    prepared.graph.nodes.has(id) && !instances.has(id) && !applied.some(({ instance }) => instance === id);
  if (prepared.graph.uses.some((use) => isUnplanned(instanceId(use, host)))) return undefined;
  const signs: Signs = { units: [], directories: [] };
  for (const member of instances.onHost(host).filter(({ job }) => job === null)) {
    const { catalog, preparation } = member;
    if (catalog === null || (isClusterMember(member) && hasBegunChange(member))) return undefined;
    const resources = await resourcesIn(blobs, catalog);
    const planned = plannedServicesOf(member);
    const isPlanned = ({ key }: CatalogResource): boolean => planned.some((change) => change.key === key);
    if (planned.some(({ action }) => action !== 'create') || !resources.filter(runsService).every(isPlanned))
      return undefined;
    // This run has put them there.
    if (hasBegunChange(member) || (preparation?.installed.length ?? 0) > 0) continue;
    signs.units.push(...planned.flatMap(({ kind, key }) => (kind === 'service' ? unitName(key) : [])));
    signs.directories.push(...resources.flatMap(dataDirectoriesOf));
  }
  return signs;
}
