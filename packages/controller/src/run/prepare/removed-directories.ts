import { type Fault, type HostName, type InstanceId, type Sha256, showSource } from '@rolecall/protocol';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import { appliedRowsOn } from '../../store/applied/applied.ts';
import type { InstanceState, RunState } from '../state/state.ts';

type Stores = Pick<Services, 'database' | 'blobs'>;

/** Refuses to remove a directory that contains something still declared, because its contents go with it. */
export async function whyNotRemoveDirectory(stores: Stores, run: RunState): Promise<Fault | undefined> {
  // A rollback only removes empty directories.
  if (run.created?.intent.is === 'undo') return undefined;
  const removing = run.instances.values().filter((node) => removedDirectories(node).length > 0);
  const faults = await mapWithConcurrency(removing, (node) => findDeclaredInside(stores, run, node));
  return faults.find((fault) => fault !== undefined);
}

const removedDirectories = ({ planned }: InstanceState): readonly string[] =>
  planned?.changes.filter(({ kind, action }) => kind === 'directory' && action === 'remove').map(({ key }) => key) ??
  [];

async function findDeclaredInside(stores: Stores, run: RunState, node: InstanceState): Promise<Fault | undefined> {
  const directories = removedDirectories(node);
  for (const [instance, catalog] of await catalogsAfter(stores, run, node.host)) {
    for (const { kind, key, source } of await resourcesIn(stores.blobs, catalog)) {
      const parent = directories.find((directory) => key.startsWith(`${directory}/`));
      if (parent === undefined || kind === 'absent' || kind === 'command') continue;
      return {
        code: 'conflict',
        message: `${node.instance} would delete ${parent}, but ${instance} declares ${kind} ${key} at ${showSource(source)}`,
        hint: `to keep it, declare the directory ${parent} there too, and apply; to delete it, first stop declaring ${key}`,
      };
    }
  }
  return undefined;
}

/** Returns the catalogs that the host will have after the run, across all sites. */
async function catalogsAfter(
  { database }: Stores,
  run: RunState,
  host: HostName,
): Promise<ReadonlyMap<InstanceId, Sha256>> {
  const catalogs = new Map((await appliedRowsOn(database, host)).map(({ instance, catalog }) => [instance, catalog]));
  const nodes = run.instances.onHost(host).filter(({ job }) => job === null);
  for (const { instance, becomes } of nodes) if (becomes !== null) catalogs.set(instance, becomes);
  for (const { instance, formerly, gone } of nodes)
    for (const name of gone ? [instance, ...formerly] : formerly) catalogs.delete(name);
  return catalogs;
}
