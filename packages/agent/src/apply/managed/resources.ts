import type { CatalogResource } from '@rolecall/protocol';
import type { AnyProvider } from '@rolecall/resources';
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

/** Returns the paths that a resource owns. A custom kind is assumed to own its key, if that is a path. */
export const pathsOf = ({ key, params }: CatalogResource, provider: AnyProvider | undefined): readonly string[] =>
  provider?.managedPaths?.(params) ?? provider?.footprint?.(params).paths ?? (key.startsWith('/') ? [key] : []);

/** Whether a resource also owns everything below its path. */
export const ownsTree = ({ kind }: CatalogResource): boolean => ['artifact', 'git', 'pythonEnv'].includes(kind);

/** Returns the full name of the unit that a resource keeps running, if any. */
export function unitOf({ kind, key }: CatalogResource): string | undefined {
  if (kind === 'timer') return `${key}.timer`;
  if (kind !== 'service' && kind !== 'container') return undefined;
  return /\.(service|socket|timer|path|target|mount)$/.test(key) ? key : `${key}.service`;
}
