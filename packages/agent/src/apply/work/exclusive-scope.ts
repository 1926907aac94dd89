import { realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Catalog, CatalogResource } from '@rolecall/protocol';
import type { ExclusiveRules } from '@rolecall/protocol/exclusive-rules';
import { pathsOf } from '@rolecall/resources/kind-paths';
import { LAYOUT } from '../../layout.ts';
import { fetchWithRetries } from '../catalog/fetch-with-retries.ts';
import type { BoundResource } from '../engine/bound.ts';
import { managedPathsOf, ownsTree, unitOf, visitManaged } from '../managed/resources.ts';
import { providerOf } from '../packs/provider-of.ts';
import type { WorkDeps } from './deps.ts';

const isExclusive = ({ resource }: BoundResource): boolean => resource.kind === 'exclusive';

/** Resolves links in the parent directories, because two resources can reach one directory by different paths. */
function canonical(path: string): string {
  try {
    return join(realpathSync(dirname(path)), basename(path));
  } catch {
    return path;
  }
}

function patternsOf(resource: CatalogResource, { binding }: WorkDeps): readonly string[] {
  const { kind, key, params } = resource;
  if (kind === 'unmanaged') return /^\w+ \//.test(key) ? ['', '/*'].map((end) => key.replace(/^\w+ /, '') + end) : [];
  if (kind === 'authorizedKey') return ['*/.ssh/authorized_keys'];
  const paths = managedPathsOf(resource, providerOf(resource, binding)).map(canonical);
  const unit = unitOf(resource);
  return [
    ...paths,
    ...(ownsTree(resource) ? paths.map((path) => `${path}/*`) : []),
    ...(unit === undefined ? [] : [`/etc/systemd/*/${unit}`]),
    ...(kind === 'compose' ? [`${params.directory}/*`] : []),
  ];
}

/** Passes the host's managed files and the planned removals to each `exclusive` resource. */
export async function withExclusiveScope(
  resources: readonly BoundResource[],
  { catalog, exclusive }: { readonly catalog: Catalog; readonly exclusive?: ExclusiveRules | undefined },
  deps: WorkDeps,
): Promise<readonly BoundResource[]> {
  if (!resources.some(isExclusive)) return resources;
  const patterns = new Set(['/etc/systemd/*/rolecall-*', '/etc/needrestart/conf.d/*rolecall*', `${LAYOUT.state}/*`]);
  // Mount points and needed paths inside the directory stay, with their contents.
  const used: string[] = [];
  const add = (resource: CatalogResource): void => {
    if (resource.kind === 'mount') used.push(canonical(resource.key));
    used.push(...pathsOf(resource, ['data', 'needs']).map(canonical));
    for (const pattern of patternsOf(resource, deps)) patterns.add(pattern);
  };
  catalog.resources.forEach(add);
  // A staging catalog has only some of the role's resources.
  if (catalog.prepares !== undefined) await deps.catalogs.select(catalog.prepares, add);
  for (const hash of [...(await fetchWithRetries(deps.appliedCatalogs)), ...(exclusive?.catalogs ?? [])])
    await deps.catalogs.select(hash, add);
  await visitManaged(Object.values(deps.journal.state.ledger.instances), deps.catalogs, add);
  return resources.map((bound) => {
    if (!isExclusive(bound)) return bound;
    const { key } = bound.resource;
    const real = canonical(key);
    const inside = used.filter((path) => path.startsWith(`${real}/`)).flatMap((path) => [path, `${path}/*`]);
    const managed = [...patterns, ...inside]
      .map((pattern) => (pattern.startsWith(`${real}/`) ? key + pattern.slice(real.length) : pattern))
      .filter((pattern) => pattern.startsWith(key) || /[*?]/.test(pattern));
    return { ...bound, params: { ...bound.params, managed, removable: exclusive?.removable ?? [] } };
  });
}
