import { type Change, type Fault, type HostName, type InstanceId, showSource } from '@rolecall/protocol';
import { resourceId } from '@rolecall/protocol/id-parts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import { type Applied, appliedRowsOn } from '../../store/applied/applied.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';

type Stores = Pick<Services, 'database' | 'blobs'>;
type Neighbour = Pick<Applied, 'site' | 'instance' | 'catalog'>;

/**
 * Returns the instances that would remove something that is still declared. The agent misses two such cases: a path
 * inside a removed directory, and a resource of another site whose apply had nothing to change.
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
  );
  return refusals.flat();
}

const removalsOf = ({ planned }: InstanceState): readonly Change[] =>
  planned?.changes.filter(({ action }) => action === 'remove') ?? [];

async function whyNotRemove(stores: Stores, run: RunState, node: InstanceState): Promise<Fault | undefined> {
  const removals = removalsOf(node);
  const ids = new Set(removals.map(({ kind, key }) => resourceId(kind, key)));
  const directories = removals.filter(({ kind }) => kind === 'directory').map(({ key }) => key);
  for (const { site, instance, catalog } of await instancesAfter(stores, run, node.host)) {
    const isForeign = site !== run.created?.site;
    if (!isForeign && directories.length === 0) continue;
    for (const { kind, key, source } of await resourcesIn(stores.blobs, catalog)) {
      if (kind === 'absent' || kind === 'command') continue;
      if (isForeign && ids.has(resourceId(kind, key))) {
        return {
          code: 'conflict',
          message: `${node.instance} would remove ${kind} ${key}, which ${instance} in site "${site}" still declares`,
          hint: `apply site "${site}" with --limit ${node.host} first, so that the agent knows to keep it`,
        };
      }
      const parent = directories.find((directory) => key.startsWith(`${directory}/`));
      if (parent !== undefined) {
        return {
          code: 'conflict',
          message: `${node.instance} would delete ${parent}, but ${instance} declares ${kind} ${key} at ${showSource(source)}`,
          hint: `first apply ${instance} without ${key}, or with the directory ${parent} if you want to keep it`,
        };
      }
    }
  }
  return undefined;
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
