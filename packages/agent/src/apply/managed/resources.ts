import type { CatalogResource } from '@rolecall/protocol';
import type { AnyProvider } from '@rolecall/resources';
import { MANAGED, pathsOf } from '@rolecall/resources/kind-paths';
import type { FromCatalog } from '../../state/ledger/instance-history.ts';
import type { InstanceLedger } from '../../state/ledger/ledger.ts';

/** Calls `visit` for each resource that these instances manage, including resources from failed runs. */
export async function visitManaged(
  instances: readonly InstanceLedger[],
  store: { readonly select: FromCatalog },
  visit: (resource: CatalogResource) => void,
): Promise<void> {
  for (const { catalogs, others } of instances) {
    for (const hash of catalogs) await store.select(hash, (resource) => void visit(resource));
    for (const [hash, places] of Map.groupBy(Object.values(others), ({ catalog }) => catalog)) {
      const indexes = new Set(places.map(({ index }) => index));
      await store.select(hash, (resource, index) => void (indexes.has(index) && visit(resource)));
    }
  }
}

/** Returns the paths that a resource owns. A custom kind that declares none may list them in its provider. */
export function managedPathsOf(resource: CatalogResource, provider?: AnyProvider): readonly string[] {
  const custom = resource.pack !== undefined && resource.paths === undefined ? provider : undefined;
  const { params } = resource;
  return custom?.managedPaths?.(params) ?? custom?.footprint?.(params).paths ?? pathsOf(resource, MANAGED);
}

/** Whether a resource also owns everything below its path. A directory leaves its contents alone. */
export const ownsTree = (resource: CatalogResource): boolean =>
  resource.kind !== 'directory' && pathsOf(resource, ['trees']).length > 0;

/** Returns the full name of the unit that a resource keeps running, if any. */
export function unitOf({ kind, key }: CatalogResource): string | undefined {
  if (kind === 'timer') return `${key}.timer`;
  if (kind !== 'service' && kind !== 'container') return undefined;
  return /\.(service|socket|timer|path|target|mount)$/.test(key) ? key : `${key}.service`;
}
