import { type Change, type Fault, type InstanceId, showSource } from '@rolecall/protocol';
import { resourceId } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import { CATALOG_CONCURRENCY, resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import { isOfDrill } from '../../plan/recipe/drill.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';
import { absentDirectoriesOf, whyNotDeleteAbsent } from './absent-directories.ts';
import { deletedTrees, isDeletedWith } from './deleted-paths.ts';
import { type HostInstance, hostInstances } from './host-instances.ts';
import { idOf, isRemoved, whyNotRemoveJointly } from './joint-removals.ts';
import { whyNotDeleteKept } from './kept-contents.ts';

type Deps = Pick<Services, 'database' | 'blobs' | 'hub'>;

type Removal = Pick<Change, 'kind' | 'key'>;

/** A directory that is deleted with its contents, and the removal that does so. */
interface Tree {
  readonly path: string;
  readonly removal: Removal;
}

/** Returns the instances whose removals could delete something that is still wanted. */
export async function refusedRemovals(
  deps: Deps,
  run: RunState,
  nodes = run.instances.values(),
): Promise<readonly { readonly instance: InstanceId; readonly fault: Fault }[]> {
  // A rollback restores snapshots, and never deletes a directory's contents.
  if (run.created?.intent.is === 'undo') return [];
  const edited = nodes.filter(
    (node) => node.applied !== node.becomes || removalsOf(node).length > 0 || absentDirectoriesOf(node).length > 0,
  );
  const refusals = await mapWithConcurrency(
    [...Map.groupBy(edited, ({ host }) => host)],
    async ([host, onHost]) => {
      const joint = await whyNotRemoveJointly(deps, run, host);
      return flatMapAsync(onHost, async (node) => {
        const fault = joint ?? (await whyNotRemove(deps, run, node)) ?? (await whyNotDeleteAbsent(deps, run, node));
        return fault === undefined ? [] : [{ instance: node.instance, fault }];
      });
    },
    CATALOG_CONCURRENCY,
  );
  return refusals.flat();
}

const removalsOf = ({ planned }: InstanceState): readonly Change[] =>
  planned?.changes.filter(({ action }) => action === 'remove') ?? [];

/** An offline host has no plan, but gets its catalog if it reconnects during the apply. */
async function presumedRemovals(
  { database, blobs }: Deps,
  run: RunState,
  node: InstanceState,
): Promise<readonly Removal[]> {
  if (node.applied === null || node.catalog === null) return [];
  const trees = (await resourcesIn(blobs, node.applied)).filter((it) => isRemoved(it) && deletedTrees(it).length > 0);
  if (trees.length === 0) return [];
  const { after } = await hostInstances(database, run, node.host);
  const keys = trees.map(({ key }) => key);
  const declared = new Set((await flatMapAsync(after, ({ catalog }) => resourcesIn(blobs, catalog, keys))).map(idOf));
  return trees.filter((tree) => !declared.has(idOf(tree)));
}

/**
 * Finds the declarations that an agent misses: a path inside a deleted directory, and a resource of another site that
 * an earlier release never sent to it.
 */
async function whyNotRemove(deps: Deps, run: RunState, node: InstanceState): Promise<Fault | undefined> {
  const isOffline = node.planned?.outcome === 'unreachable';
  const removals = isOffline ? await presumedRemovals(deps, run, node) : removalsOf(node);
  if (removals.length === 0) return undefined;
  const site = run.created?.site ?? '';
  const { before, after } = await hostInstances(deps.database, run, node.host);
  const byId = new Map(removals.map((removal) => [resourceId(removal.kind, removal.key), removal]));
  const trees = await treesOf(deps, node, removals, before);
  for (const other of after) {
    const isForeign = other.site !== site;
    const sought = [...trees.map(({ path }) => path), ...(isForeign ? removals.map(({ key }) => key) : [])];
    if (sought.length === 0) continue;
    const owner = isForeign ? `${other.instance} in site "${other.site}"` : other.instance;
    const conflict = ({ kind, key }: Removal, problem: string, remedy: string): Fault => {
      const toRemove = isOfDrill(other.site) ? 'first repeat that drill, which then only cleans up' : remedy;
      const toKeep = isOfDrill(site)
        ? `declare it in ${other.instance}`
        : "first apply it with `remove: 'keep'` in every role that declares it";
      const hint = `${toRemove}. To keep ${kind} ${key}, ${toKeep}`;
      return { code: 'conflict', message: `${node.instance} ${problem}`, hint };
    };
    for (const resource of await resourcesIn(deps.blobs, other.catalog, sought)) {
      const { kind, key, source } = resource;
      const same = isForeign && kind !== 'absent' && kind !== 'command' ? byId.get(resourceId(kind, key)) : undefined;
      if (same !== undefined) {
        const remedy = `apply site "${other.site}" with --limit ${node.host} first, so that the agent knows about it`;
        return conflict(same, `would remove ${kind} ${key}, which ${owner} still declares`, remedy);
      }
      const tree = trees.find(({ path }) => isDeletedWith(path, resource));
      if (tree === undefined) continue;
      const problem = `would delete ${tree.path}, but ${owner} declares ${kind} ${key} at ${showSource(source)}`;
      return conflict(tree.removal, problem, `to delete it too, first apply ${other.instance} without ${kind} ${key}`);
    }
  }
  return whyNotDeleteKept(deps.blobs, run, node, before);
}

async function treesOf(
  { blobs }: Deps,
  node: InstanceState,
  removals: readonly Removal[],
  before: readonly HostInstance[],
): Promise<Tree[]> {
  // A change does not name an artifact's version.
  const artifacts = removals.filter(({ kind }) => kind === 'artifact').map(({ key }) => key);
  const own = before.filter(({ instance }) => instance === node.instance || node.formerly.includes(instance));
  const former = artifacts.length === 0 ? [] : await flatMapAsync(own, ({ catalog }) => resourcesIn(blobs, catalog));
  return removals.flatMap((removal) => {
    const params = former.find(({ kind, key }) => kind === removal.kind && key === removal.key)?.params ?? {};
    return deletedTrees({ ...removal, params }).map((path) => ({ path, removal }));
  });
}
