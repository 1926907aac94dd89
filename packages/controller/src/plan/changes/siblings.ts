import {
  type Change,
  type HostName,
  MAX_SIBLINGS,
  REVISION_OF_SIBLINGS,
  type Sha256,
  type Warning,
} from '@rolecall/protocol';
import { isProgramDirectory } from '@rolecall/protocol/host-programs';
import { resourceId } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { HostPlanRequest } from '../../contract/hub.ts';
import type { Services } from '../../contract/services.ts';
import type { Prepared, PreparedInstance } from '../prepared.ts';

const indexes = new WeakMap<Prepared, ReadonlyMap<HostName, readonly PreparedInstance[]>>();

export function instancesOn(prepared: Prepared, host: HostName): readonly PreparedInstance[] {
  const byHost = indexes.get(prepared) ?? Map.groupBy(prepared.instances, (node) => node.host);
  indexes.set(prepared, byHost);
  return byHost.get(host) ?? [];
}

/**
 * Returns the new catalogs of the host's other instances, if the target may drop something. Without them, two instances
 * that drop a shared resource would each expect the other to keep it, and no plan would list its removal.
 */
export function siblingsOf(
  prepared: Prepared,
  target: PreparedInstance,
  applied: Sha256 | undefined,
): NonNullable<HostPlanRequest['siblings']> {
  const isEdited = target.gone || target.formerly.length > 0 || (applied !== undefined && applied !== target.becomes);
  // The catalogs of rollbacks and recipes are not complete declarations.
  if (!isEdited || prepared.restores !== undefined || target.step !== undefined) return [];
  return instancesOn(prepared, target.host)
    .flatMap(({ instance, formerly, catalog, job }) =>
      instance === target.instance || catalog === null || job !== null
        ? []
        : [instance, ...formerly].map((name) => ({ instance: name, catalog })),
    )
    .slice(0, MAX_SIBLINGS);
}

/** Names the data that an agent which ignores `siblings` may delete, although its plan does not say so. */
export async function unplannedRemovalWarnings(
  { hub, blobs }: Services,
  host: HostName,
  { catalog, applied, siblings = [] }: HostPlanRequest,
  changes: readonly Change[],
): Promise<readonly Warning[]> {
  const isTooOld = (hub.revisionOf(host) ?? REVISION_OF_SIBLINGS) < REVISION_OF_SIBLINGS;
  if (!isTooOld || applied === undefined || siblings.length === 0) return [];
  const forced = (await resourcesIn(blobs, applied)).filter(
    (resource) => (resource.remove === 'always' || resource.remove === 'made') && !isProgramDirectory(resource),
  );
  if (forced.length === 0) return [];
  const catalogs = [catalog, ...siblings.map((sibling) => sibling.catalog)];
  const declared = await flatMapAsync(catalogs, (hash) => resourcesIn(blobs, hash));
  const known = new Set([...declared, ...changes].map(({ kind, key }) => resourceId(kind, key)));
  const sentence =
    'This agent is too old to plan the removal of a shared resource, so the apply may delete this with its data. Run: controller hosts upgrade';
  return forced
    .filter(({ kind, key }) => !known.has(resourceId(kind, key)))
    .map(({ kind, key }) => ({ kind, key, sentence }));
}
