// An agent checks whether a removal affects mounts or other roles, unless it is from 0.2.0 or earlier. No agent knows
// about a site that such a release applied without changes.
import type { Change, HostName, RunEventOf } from '@rolecall/protocol';
import { isHostProgram, isProgramDirectory } from '@rolecall/protocol/host-programs';
import { flatMapAsync } from '../../async-arrays.ts';
import { CATALOG_CONCURRENCY, resourcesIn } from '../../content/blobs/resources-in.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import { appliedRowsOn } from '../../store/applied/applied.ts';
import type { RunState } from '../state/state.ts';
import { isAbsentDirectory } from './absent-directories.ts';
import { deletedTrees } from './deleted-paths.ts';
import { type HostNote, mergeNotes } from './host-notes.ts';
import { type Deps, hasOlderAgent, idOf } from './joint-removals.ts';

const changesOn = (run: RunState, host: HostName) =>
  run.instances
    .onHost(host)
    .flatMap(({ use, planned }) => planned?.changes.map((change) => ({ ...change, use })) ?? []);

function deletesTree(change: Change): boolean {
  if (isHostProgram(change) || isProgramDirectory(change)) return false;
  return (
    isAbsentDirectory(change) || (change.action === 'remove' && deletedTrees({ ...change, params: {} }).length > 0)
  );
}

function uncheckedDeletions(deps: Deps, run: RunState, host: HostName): readonly HostNote[] {
  if (!hasOlderAgent(deps, host)) return [];
  return changesOn(run, host)
    .filter(deletesTree)
    .map(({ use, key }) => ({
      host,
      about: use,
      problem: `the agent is too old to check whether deleting ${key} empties a mount or a linked directory`,
      remedy: 'Run: controller hosts upgrade',
    }));
}

/** A rollback restarts a running service with its restored files, which takes nothing away from other roles. */
const onlyRestarts = ({ kind, differences }: Change): boolean =>
  kind === 'service' && differences.every(({ property }) => property === 'owed');

async function sharedRollbacks(deps: Deps, run: RunState, host: HostName): Promise<readonly HostNote[]> {
  const restored = changesOn(run, host).filter((change) => change.action === 'restore' && !onlyRestarts(change));
  if (restored.length === 0) return [];
  const inRun = new Set(run.instances.onHost(host).map(({ instance }) => instance));
  const others = (await appliedRowsOn(deps.database, host)).filter(
    ({ site, instance }) => !inRun.has(instance) && (site !== run.created?.site || hasOlderAgent(deps, host)),
  );
  const keys = restored.map(({ key }) => key);
  return flatMapAsync(others, async ({ site, catalog }) => {
    const declared = new Set((await resourcesIn(deps.blobs, catalog, keys)).map(idOf));
    return restored
      .filter((change) => declared.has(idOf(change)))
      .map(({ use, kind, key }) => ({
        host,
        about: use,
        problem: `${kind} ${key} is rolled back, although another role in site "${site}" declares it`,
        remedy: 'Check that role afterwards, and apply it again if necessary',
      }));
  });
}

export async function uncheckedRemovalNotes(deps: Deps, run: RunState): Promise<readonly RunEventOf<'noted'>[]> {
  const hosts = [...new Set(run.instances.values().map(({ host }) => host))];
  const found =
    run.created?.intent.is === 'undo'
      ? await mapWithConcurrency(hosts, (host) => sharedRollbacks(deps, run, host), CATALOG_CONCURRENCY)
      : hosts.map((host) => uncheckedDeletions(deps, run, host));
  return mergeNotes(found.flat(), 'other removals could not be checked either');
}
