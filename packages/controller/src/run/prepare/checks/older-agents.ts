// Warnings about what older agents miss. Those from 0.2.0 check no mounts, links or other roles. Those from 0.3.0 do
// not trigger other roles' watchers, or know about a site that an earlier release applied without changes.

import { type Change, type HostName, REVISION_OF_PATHS } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { isHostProgram, isProgramDirectory } from '@rolecall/protocol/host-programs';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { pathsOf } from '@rolecall/resources/kind-paths';
import { flatMapAsync } from '../../../async-arrays.ts';
import { CATALOG_CONCURRENCY, resourcesIn } from '../../../content/blobs/resources-in.ts';
import { mapWithConcurrency } from '../../../plan/index.ts';
import { limitNotes, warned } from '../../../plan/notes.ts';
import { appliedRowsOn } from '../../../store/applied/applied.ts';
import type { RunState } from '../../state/state.ts';
import { type Deps, hasOlderAgent, idOf, isRemovedByDefault, jointDrops } from '../joint-removals.ts';
import { guessedFrom } from '../planned-deletions.ts';
import type { Check } from './check.ts';

interface Gap {
  readonly host: HostName;
  readonly about: string;
  readonly problem: string;
}

const changesOn = (run: RunState, host: HostName) =>
  run.instances
    .onHost(host)
    .flatMap(({ use, planned }) => planned?.changes.map((change) => ({ ...change, use })) ?? []);

function deletesTree(change: Change): boolean {
  if (isHostProgram(change) || isProgramDirectory(change)) return false;
  if (change.action === 'remove') return pathsOf(guessedFrom(change), ['trees']).length > 0;
  return change.kind === 'absent' && change.differences.some((it) => it.how === 'value' && it.from === 'directory');
}

function uncheckedDeletions(deps: Deps, run: RunState, host: HostName): readonly Gap[] {
  if (!hasOlderAgent(deps, host)) return [];
  return changesOn(run, host)
    .filter(deletesTree)
    .map(({ use, key }) => ({
      host,
      about: use,
      problem: `the agent is too old to check whether deleting ${key} empties a mount or a linked directory`,
    }));
}

/** A rollback restarts a running service with its restored files, which takes nothing away from other roles. */
const onlyRestarts = ({ kind, differences }: Change): boolean =>
  kind === 'service' && differences.every(({ property }) => property === 'owed');

async function sharedRollbacks(deps: Deps, run: RunState, host: HostName): Promise<readonly Gap[]> {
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
        problem: `the agent is too old to keep ${kind} ${key} in a rollback, although another role in site "${site}" declares it`,
      }));
  });
}

async function missedTriggers({ database, blobs }: Deps, run: RunState, host: HostName): Promise<readonly Gap[]> {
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
      }));
  });
}

async function unlistedRemovals(deps: Deps, run: RunState, host: HostName): Promise<readonly Gap[]> {
  const drops = hasOlderAgent(deps, host) ? await jointDrops(deps, run, host) : [];
  return drops
    .flatMap((all) => all.find(isRemovedByDefault) ?? [])
    .slice(0, 1)
    .map(({ by, kind, key }) => ({
      host,
      about: partsOfInstance(by).use,
      problem: `the agent is too old to list the removal of resources that several roles drop together, such as ${kind} ${key.slice(0, 200)}. Removing such a package takes a second apply`,
    }));
}

export const olderAgents: Check = {
  async report({ planning: { services }, run, created, nodes }) {
    const gapsOn = async (host: HostName) =>
      created.intent.is === 'undo'
        ? sharedRollbacks(services, run, host)
        : [
            ...(await unlistedRemovals(services, run, host)),
            ...uncheckedDeletions(services, run, host),
            ...(await missedTriggers(services, run, host)),
          ];
    const hosts = [...new Set(nodes.map(({ host }) => host))].filter((host) =>
      hasOlderAgent(services, host, REVISION_OF_PATHS),
    );
    const gaps = (await mapWithConcurrency(hosts, gapsOn, CATALOG_CONCURRENCY)).flat();
    const notes = [...Map.groupBy(gaps, ({ problem }) => problem)].map(([problem, alike]) =>
      warned(
        alike[0]?.about ?? created.site,
        diagnostic('agent_too_old', problem),
        alike.map(({ host }) => host),
      ),
    );
    return limitNotes(notes);
  },
};
