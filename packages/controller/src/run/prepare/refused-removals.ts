import { type Change, type Fault, type HostName, type InstanceId, showSource } from '@rolecall/protocol';
import { resourceId } from '@rolecall/protocol/id-parts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import { isOfDrill } from '../../plan/recipe/drill.ts';
import { type Applied, appliedRowsOn } from '../../store/applied/applied.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';
import { deletedTrees, isDeletedWith } from './deleted-paths.ts';

/** Catalogs that are read together are also parsed in one event-loop turn. */
const CONCURRENCY = 64;

type Stores = Pick<Services, 'database' | 'blobs'>;
type Neighbour = Pick<Applied, 'site' | 'instance' | 'catalog'>;

/**
 * Returns the instances that would remove something that is still declared. The agent misses two such cases: a path
 * inside a deleted directory, and a resource of another site that an earlier release never sent to it.
 */
export async function refusedRemovals(
  stores: Stores,
  run: RunState,
  nodes = run.instances.values(),
): Promise<readonly { readonly instance: InstanceId; readonly fault: Fault }[]> {
  // A rollback restores snapshots, and never deletes a directory's contents.
  if (run.created?.intent.is === 'undo') return [];
  const refusals = await mapWithConcurrency(
    nodes.filter((node) => removalsOf(node).length > 0),
    async (node) => {
      const fault = await whyNotRemove(stores, run, node);
      return fault === undefined ? [] : [{ instance: node.instance, fault }];
    },
    CONCURRENCY,
  );
  return refusals.flat();
}

const removalsOf = ({ planned }: InstanceState): readonly Change[] =>
  planned?.changes.filter(({ action }) => action === 'remove') ?? [];

async function whyNotRemove(stores: Stores, run: RunState, node: InstanceState): Promise<Fault | undefined> {
  const site = run.created?.site ?? '';
  const removals = removalsOf(node);
  const ids = new Set(removals.map(({ kind, key }) => resourceId(kind, key)));
  const trees = await treesOf(stores, node);
  for (const other of await instancesAfter(stores, run, node.host)) {
    const isForeign = other.site !== site;
    const sought = isForeign ? [...trees, ...removals.map(({ key }) => key)] : trees;
    if (sought.length === 0) continue;
    const owner = isForeign ? `${other.instance} in site "${other.site}"` : other.instance;
    const conflict = (path: string, problem: string, remedy: string): Fault => {
      const toRemove = isOfDrill(other.site) ? 'first repeat that drill, which then only cleans up' : remedy;
      const toKeep = isOfDrill(site)
        ? `declare it in ${other.instance}`
        : `apply ${node.instance} once with \`remove: 'keep'\` for it`;
      return {
        code: 'conflict',
        message: `${node.instance} ${problem}`,
        hint: `${toRemove}. To keep ${path}, ${toKeep}`,
      };
    };
    for (const resource of await resourcesIn(stores.blobs, other.catalog, sought)) {
      const { kind, key, source } = resource;
      if (isForeign && kind !== 'absent' && kind !== 'command' && ids.has(resourceId(kind, key))) {
        const remedy = `apply site "${other.site}" with --limit ${node.host} first, so that the agent knows about it`;
        return conflict(key, `would remove ${kind} ${key}, which ${owner} still declares`, remedy);
      }
      const tree = trees.find((path) => isDeletedWith(path, resource));
      if (tree === undefined) continue;
      const problem = `would delete ${tree}, but ${owner} declares ${kind} ${key} at ${showSource(source)}`;
      return conflict(tree, problem, `first apply ${other.instance} without ${kind} ${key}`);
    }
  }
  return undefined;
}

async function treesOf({ blobs }: Stores, node: InstanceState): Promise<readonly string[]> {
  const removals = removalsOf(node);
  // A change does not name an artifact's version.
  const needsParams = removals.some(({ kind }) => kind === 'artifact');
  const former = needsParams && node.applied !== null ? await resourcesIn(blobs, node.applied) : [];
  return removals.flatMap(({ kind, key }) =>
    deletedTrees(
      former.find((resource) => resource.kind === kind && resource.key === key) ?? { kind, key, params: {} },
    ),
  );
}

/** Returns the instances that the host will have after the run, across all sites. */
async function instancesAfter({ database }: Stores, run: RunState, host: HostName): Promise<Iterable<Neighbour>> {
  const site = run.created?.site ?? '';
  const all = new Map<InstanceId, Neighbour>((await appliedRowsOn(database, host)).map((row) => [row.instance, row]));
  const nodes = run.instances.onHost(host).filter(({ job }) => job === null);
  for (const { instance, becomes } of nodes)
    if (becomes !== null) all.set(instance, { site, instance, catalog: becomes });
  for (const { instance, formerly, gone } of nodes)
    for (const name of gone ? [instance, ...formerly] : formerly) all.delete(name);
  return all.values();
}
