// The first role to run writes a shared resource, and the last one removes it. Only that role's services and commands
// are triggered, although every role's plan lists its own.
import type { CatalogResource, Change, HostName, RunEventOf } from '@rolecall/protocol';
import { flatMapAsync } from '../../async-arrays.ts';
import { CATALOG_CONCURRENCY, resourcesIn } from '../../content/blobs/resources-in.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';
import { type HostNote, mergeNotes } from './host-notes.ts';
import { type Declaration, type Deps, hasOlderAgent, idOf, isRemoved, jointDrops } from './joint-removals.ts';

interface Watching {
  readonly node: InstanceState;
  readonly watcher: CatalogResource;
}

const watchedBy = ({ params: { restartOn, reloadOn, runOn } }: CatalogResource): readonly unknown[] =>
  [restartOn, reloadOn, runOn].flat();

const changesOf = ({ planned }: InstanceState, ...actions: readonly Change['action'][]): readonly Change[] =>
  planned?.changes.filter(({ action }) => actions.includes(action)) ?? [];

/** Warns about the watchers that some of the `sharing` roles lack. */
const notesAbout = (event: string, watching: readonly Watching[], sharing: number): readonly HostNote[] =>
  [...Map.groupBy(watching, ({ watcher }) => idOf(watcher)).values()]
    .flatMap((roles) => (roles.length < sharing ? roles.slice(0, 1) : []))
    .map(({ node, watcher: { kind, key } }) => ({
      host: node.host,
      about: node.use,
      problem: `several roles ${event}, so that may not trigger ${kind} ${key}`,
      remedy: `${kind === 'command' ? 'Run' : 'Restart or reload'} it yourself once the apply has succeeded`,
    }));

/** Returns the resources of the dropping role that watched the dropped one, and that it still declares. */
async function formerWatchers(
  { blobs }: Deps,
  nodes: readonly InstanceState[],
  dropped: Declaration,
): Promise<readonly Watching[]> {
  const node = nodes.find(({ instance, formerly }) => [instance, ...formerly].includes(dropped.by));
  if (node === undefined || node.becomes === null) return [];
  const id = idOf(dropped);
  const watchers = (await resourcesIn(blobs, dropped.catalog, [id])).filter((it) => watchedBy(it).includes(id));
  if (watchers.length === 0) return [];
  const declared = new Set((await resourcesIn(blobs, node.becomes)).map(idOf));
  return watchers.filter((watcher) => declared.has(idOf(watcher))).map((watcher) => ({ node, watcher }));
}

async function missedByRemovals(deps: Deps, run: RunState, host: HostName): Promise<readonly HostNote[]> {
  const nodes = run.instances.onHost(host);
  const planned = nodes.flatMap((node) => changesOf(node, 'remove')).map(idOf);
  // This saves reading catalogs on most hosts. An older agent's plan does not list joint removals.
  if (new Set(planned).size === planned.length && !hasOlderAgent(deps, host)) return [];
  return flatMapAsync(await jointDrops(deps, run, host), async (all) => {
    const removed = all.find(isRemoved);
    if (removed === undefined) return [];
    const watching = await flatMapAsync(all, (dropped) => formerWatchers(deps, nodes, dropped));
    return notesAbout(`drop ${removed.kind} ${removed.key}`, watching, all.length);
  });
}

const writesOf = (node: InstanceState): readonly Change[] => changesOf(node, 'create', 'update');

const starts = ({ kind, action, differences }: Change): boolean =>
  kind === 'service' && (action === 'create' || differences.some(({ property }) => property === 'running'));

/** Returns the watchers that only a write to one of the `shared` resources would trigger, by that resource's ID. */
async function dependentWatchers({ blobs }: Deps, node: InstanceState, shared: readonly string[]) {
  const resources = node.catalog === null ? [] : await resourcesIn(blobs, node.catalog, shared);
  // Each role writes its own part of a file.
  const inParts = new Set(
    resources.filter(({ kind, params }) => kind === 'file' && params.content === undefined).map(idOf),
  );
  const written = new Set(writesOf(node).map(idOf));
  const joint = new Set(shared.filter((id) => !inParts.has(id)));
  const started = new Set(writesOf(node).filter(starts).map(idOf));
  return resources.flatMap((watcher) => {
    const triggers = watchedBy(watcher)
      .filter((id) => typeof id === 'string')
      .filter((id) => written.has(id));
    return started.has(idOf(watcher)) || !triggers.every((id) => joint.has(id))
      ? []
      : triggers.map((id) => ({ id, node, watcher }));
  });
}

async function missedByWrites(deps: Deps, run: RunState, host: HostName): Promise<readonly HostNote[]> {
  const nodes = run.instances.onHost(host).filter(({ job }) => job === null);
  const shared = [...Map.groupBy(nodes.flatMap(writesOf), idOf)].filter(([, all]) => all.length > 1);
  if (shared.length === 0) return [];
  const ids = shared.map(([id]) => id);
  const writers = nodes.filter((node) => writesOf(node).length > 0);
  const watching = await flatMapAsync(writers, (node) => dependentWatchers(deps, node, ids));
  return shared.flatMap(([id, all]) =>
    notesAbout(
      `change ${id.replace(':', ' ')}`,
      watching.filter((it) => it.id === id),
      all.length,
    ),
  );
}

export async function missedTriggerNotes(deps: Deps, run: RunState): Promise<readonly RunEventOf<'noted'>[]> {
  const hosts = [...new Set(run.instances.values().map(({ host }) => host))];
  const missedOn = async (host: HostName) => [
    ...(await missedByWrites(deps, run, host)),
    ...(await missedByRemovals(deps, run, host)),
  ];
  const found = await mapWithConcurrency(hosts, missedOn, CATALOG_CONCURRENCY);
  return mergeNotes(found.flat(), 'other shared resources may also miss a trigger');
}
