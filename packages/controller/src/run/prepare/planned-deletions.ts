import type { CatalogResource, Change } from '@rolecall/protocol';
import { restoresNothing } from '@rolecall/protocol/change-effects';
import { type Deletion, deletionsOf, isTakenOver, usesOf } from '@rolecall/resources/path-conflicts';
import { flatMapAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { HostInstance } from './host-instances.ts';
import { type Deps, idOf, isRemoved } from './joint-removals.ts';

type Resource = Pick<CatalogResource, 'kind' | 'key' | 'params' | 'paths' | 'remove' | 'onlyIf'>;

/** A deleted path, and the resource that deletes it. */
export type PlannedDeletion = Deletion & { readonly resource: Resource };

export const changesOf = ({ planned }: InstanceState, action: Change['action']): readonly Change[] =>
  planned?.changes.filter((change) => change.action === action) ?? [];

/** An offline host has no plan, but gets its catalog if it reconnects during the apply. */
const isOffline = ({ planned }: InstanceState): boolean => planned?.outcome === 'unreachable';

/** A custom kind may delete paths too. */
const mayClear = ({ kind }: Change): boolean => kind === 'absent' || kind.includes('.');

/** A quick test, which saves reading the catalogs of most hosts. */
export const mayDelete = (node: InstanceState): boolean =>
  isOffline(node) ||
  node.planned?.changes.some((change) => change.action === 'remove' || mayClear(change) || restoresNothing(change)) ===
    true;

/** Only the agent has the catalog of a failed apply. The key still gives most kinds' own paths. */
export const guessedFrom = ({ kind, key }: Change): Resource => ({
  kind,
  key,
  params: { path: key, name: key, domain: key, content: '' },
});

/** Returns how an instance last declared the resources that these changes are about. */
export async function declarationsOf(
  { blobs }: Deps,
  node: InstanceState,
  changes: readonly Change[],
  before: readonly HostInstance[],
): Promise<readonly Resource[]> {
  if (changes.length === 0) return [];
  const own = before.filter(({ instance }) => instance === node.instance || node.formerly.includes(instance));
  const former = new Map(
    (await flatMapAsync(own, ({ catalog }) => resourcesIn(blobs, catalog))).map((it) => [idOf(it), it]),
  );
  return changes.map((change) => former.get(idOf(change)) ?? guessedFrom(change));
}

/** Returns the resources that an instance removes, because it no longer declares them. */
export async function removalsOf(
  deps: Deps,
  node: InstanceState,
  { before, after }: Readonly<Record<'before' | 'after', readonly HostInstance[]>>,
): Promise<readonly Resource[]> {
  if (!isOffline(node)) return declarationsOf(deps, node, changesOf(node, 'remove'), before);
  if (node.applied === null || node.catalog === null || node.applied === node.becomes) return [];
  const declared = await flatMapAsync(after, ({ catalog }) => resourcesIn(deps.blobs, catalog));
  const ids = new Set(declared.map(idOf));
  const uses = declared.flatMap((resource) => usesOf(resource));
  const isReplaced = (resource: Resource) => deletionsOf(resource, 'removal').length > 0 && isTakenOver(resource, uses);
  return (await resourcesIn(deps.blobs, node.applied)).filter(
    (it) => isRemoved(it) && !ids.has(idOf(it)) && !isReplaced(it),
  );
}

export const deletedBy = (resources: readonly Resource[], by: Deletion['by']): readonly PlannedDeletion[] =>
  resources.flatMap((resource) => deletionsOf(resource, by).map((deletion) => ({ ...deletion, resource })));

/** Returns the paths that an instance's `absent` resources delete. A job may delete single files of its role. */
export async function clearedBy({ blobs }: Deps, node: InstanceState): Promise<readonly PlannedDeletion[]> {
  const writes = node.planned?.changes.filter((it) => mayClear(it) && it.action !== 'remove' && it.action !== 'keep');
  const planned = new Set(writes?.map(idOf));
  if (node.catalog === null || (planned.size === 0 && !isOffline(node))) return [];
  const resources = (await resourcesIn(blobs, node.catalog, ['absent', 'clears']))
    .filter((resource) => isOffline(node) || planned.has(idOf(resource)))
    .filter(({ params }) => node.job === null || params.recursive === true);
  return deletedBy(resources, 'apply');
}

/** Returns the new files and links that a rollback deletes. It never deletes the contents of a directory. */
export async function rolledBackBy(deps: Deps, node: InstanceState, before: readonly HostInstance[]) {
  const restored = await declarationsOf(deps, node, changesOf(node, 'restore').filter(restoresNothing), before);
  return deletedBy(restored, 'rollback').filter(({ how }) => how === 'files');
}
