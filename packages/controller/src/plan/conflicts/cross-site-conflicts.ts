import { type CatalogResource, type HostName, showSource } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance, resourceId } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import { CATALOG_CONCURRENCY, resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { type Applied, appliedByOthers, appliedOf } from '../../store/applied/applied.ts';
import { cached } from '../cached.ts';
import { mapWithConcurrency } from '../map-with-concurrency.ts';
import type { PreparedInstance } from '../prepared.ts';
import { clashOf } from './conflicts.ts';

type Stores = Pick<Services, 'database' | 'blobs'>;
type ForeignInstance = Pick<Applied, 'site' | 'instance' | 'catalog'>;
type Wanted = Pick<PreparedInstance, 'instance' | 'host' | 'catalog' | 'job'>;

/**
 * Rejects resources that conflict with another site's on a shared host. Identical declarations are fine, but
 * conflicting ones would silently flip with every apply. Catalogs that are already applied are skipped, because they
 * were checked then.
 * @throws ControllerError `conflict` for the first conflict, with both source locations
 */
export async function rejectCrossSiteConflicts(
  stores: Stores,
  site: string,
  instances: Iterable<Wanted>,
): Promise<void> {
  const others = Map.groupBy(
    await appliedByOthers(stores.database, site),
    ({ instance }) => partsOfInstance(instance).host,
  );
  if (others.size === 0) return;
  const applied = await appliedOf(stores.database, site);
  const theirs = new Map<HostName, Promise<ForeignResources>>();
  await mapWithConcurrency(
    [...instances],
    async ({ instance, host, catalog, job }) => {
      const onHost = others.get(host);
      if (onHost === undefined || catalog === null || job !== null || applied.get(instance) === catalog) return;
      const known = await cached(theirs, host, () => resourcesOf(stores, onHost));
      for (const own of await resourcesIn(stores.blobs, catalog))
        for (const other of known.get(idOf(own)) ?? []) refuseDifferent(own, instance, other);
    },
    CATALOG_CONCURRENCY,
  );
}

interface ForeignResource {
  readonly by: ForeignInstance;
  readonly resource: CatalogResource;
}

/** Other sites' resources, keyed by resource id. Several sites may declare parts of the same file. */
type ForeignResources = ReadonlyMap<string, readonly ForeignResource[]>;

const resourcesOf = async (stores: Stores, onHost: readonly ForeignInstance[]): Promise<ForeignResources> =>
  Map.groupBy(
    await flatMapAsync(onHost, async (by) =>
      (await resourcesIn(stores.blobs, by.catalog)).map((resource) => ({ by, resource })),
    ),
    ({ resource }) => idOf(resource),
  );

function refuseDifferent(own: CatalogResource, instance: Wanted['instance'], { by, resource }: ForeignResource): void {
  // The key of an Ansible task is only its title, and identifies nothing on the host.
  if (/^ansible\.(task|module)$/.test(own.kind)) return;
  const clash = clashOf(own, resource);
  if (clash === undefined) return;
  throw new ControllerError(
    'conflict',
    `${instance} and ${by.instance} in site "${by.site}" have conflicting declarations of ${clash} ` +
      `(also declared at ${showSource(resource.source)})`,
    {
      at: own.source,
      hint: `declare it in only one of the two sites; if "${by.site}" no longer declares it, apply that site first`,
    },
  );
}

const idOf = ({ kind, key }: CatalogResource): string => resourceId(kind, key);
