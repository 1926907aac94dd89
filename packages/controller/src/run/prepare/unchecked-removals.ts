// Warnings about what older agents miss. Those from 0.2.0 check no mounts, links or other roles. Those from 0.3.0 do
// not trigger other roles' watchers, or know about a site that an earlier release applied without changes.
import { type Change, type HostName, REVISION_OF_PATHS, type RunEventOf } from '@rolecall/protocol';
import { isHostProgram, isProgramDirectory } from '@rolecall/protocol/host-programs';
import { pathsOf } from '@rolecall/resources/kind-paths';
import { flatMapAsync } from '../../async-arrays.ts';
import { CATALOG_CONCURRENCY, resourcesIn } from '../../content/blobs/resources-in.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import { appliedRowsOn } from '../../store/applied/applied.ts';
import type { RunState } from '../state/state.ts';
import { type HostNote, mergeNotes } from './host-notes.ts';
import { type Deps, hasOlderAgent, idOf, UPGRADE } from './joint-removals.ts';
import { guessedFrom } from './planned-deletions.ts';

const changesOn = (run: RunState, host: HostName) =>
  run.instances
    .onHost(host)
    .flatMap(({ use, planned }) => planned?.changes.map((change) => ({ ...change, use })) ?? []);

function deletesTree(change: Change): boolean {
  if (isHostProgram(change) || isProgramDirectory(change)) return false;
  if (change.action === 'remove') return pathsOf(guessedFrom(change), ['trees']).length > 0;
  return change.kind === 'absent' && change.differences.some((it) => it.how === 'value' && it.from === 'directory');
}

function uncheckedDeletions(deps: Deps, run: RunState, host: HostName): readonly HostNote[] {
  if (!hasOlderAgent(deps, host)) return [];
  return changesOn(run, host)
    .filter(deletesTree)
    .map(({ use, key }) => ({
      host,
      about: use,
      problem: `the agent is too old to check whether deleting ${key} empties a mount or a linked directory`,
      remedy: `Run: ${UPGRADE}`,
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

async function missedTriggers({ database, blobs }: Deps, run: RunState, host: HostName): Promise<readonly HostNote[]> {
  const applied = await appliedRowsOn(database, host);
  return flatMapAsync(run.instances.onHost(host), async ({ instance, use, job, formerly, planned }) => {
    const changed = new Set<unknown>(planned?.changes.filter(({ action }) => action !== 'keep').map(idOf));
    const others = applied.filter((other) => other.instance !== instance && !formerly.includes(other.instance));
    if (job !== null || changed.size === 0) return [];
    const removed = new Set(changesOn(run, host).flatMap((change) => (change.action === 'remove' ? idOf(change) : [])));
    return (await flatMapAsync(others, ({ catalog }) => resourcesIn(blobs, catalog)))
      .filter(({ params }) => [params.restartOn, params.reloadOn, params.runOn].flat().some((id) => changed.has(id)))
      .filter((watcher) => !changed.has(idOf(watcher)) && !removed.has(idOf(watcher)))
      .map(({ kind, key }) => ({
        host,
        about: use,
        problem: `the agent is too old to trigger ${kind} ${key} when another role changes a watched resource`,
        remedy: `Before you apply, run: ${UPGRADE}`,
      }));
  });
}

export async function uncheckedRemovalNotes(deps: Deps, run: RunState): Promise<readonly RunEventOf<'noted'>[]> {
  const hosts = [...new Set(run.instances.values().map(({ host }) => host))];
  const missedOn = async (host: HostName) =>
    run.created?.intent.is === 'undo'
      ? sharedRollbacks(deps, run, host)
      : [...uncheckedDeletions(deps, run, host), ...(await missedTriggers(deps, run, host))];
  const older = hosts.filter((host) => hasOlderAgent(deps, host, REVISION_OF_PATHS));
  const found = await mapWithConcurrency(older, missedOn, CATALOG_CONCURRENCY);
  return mergeNotes(found.flat(), 'older agents may miss more');
}
