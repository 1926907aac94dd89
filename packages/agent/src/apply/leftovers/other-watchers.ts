// Only one of the instances that share a resource writes it, but the services and commands of all of them watch it.
import type { CatalogResource, Sha256 } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { resourceId } from '@rolecall/protocol/id-parts';
import type { AnyProvider, PendingRestart } from '@rolecall/resources';
import { pendingRestarts } from '@rolecall/resources/pending-restarts';
import type { FromCatalog } from '../../state/ledger/instance-history.ts';
import { type BoundResource, idOf, type Listener } from '../engine/bound.ts';
import { listenerOf } from '../engine/restart-on-change.ts';
import { providerOf } from '../packs/provider-of.ts';
import { bindWithoutSecrets, type LeftoverContext } from './bind-without-secrets.ts';
import type { Neighbour } from './neighbours.ts';
import { ownsParts } from './release-parts.ts';

interface Watcher {
  readonly id: string;
  readonly resource: CatalogResource;
  readonly provider: AnyProvider;
}

/** Every plan needs the watchers of every catalog on the host, so they are read only once. */
const cache = new WeakMap<object, Map<Sha256, readonly Watcher[]>>();
const MAX_CACHED_CATALOGS = 2_000;

async function watchersIn(catalogs: readonly Sha256[], select: FromCatalog, { by }: LeftoverContext) {
  const known = cache.get(by.providers) ?? new Map<Sha256, readonly Watcher[]>();
  cache.set(by.providers, known.size < MAX_CACHED_CATALOGS ? known : new Map());
  const choose = (resource: CatalogResource): Watcher | undefined => {
    const provider = resource.pack === undefined ? providerOf(resource, by) : undefined;
    return provider?.listensTo && { id: resourceId(resource.kind, resource.key), resource, provider };
  };
  for (const catalog of catalogs) if (!known.has(catalog)) known.set(catalog, await select(catalog, choose));
  return catalogs.flatMap((catalog) => known.get(catalog) ?? []);
}

const listenedBy = ({ provider, resource }: Omit<Watcher, 'id'>): readonly PendingRestart[] =>
  provider.listensTo?.(resource.params) ?? [];

/** A neighbour that declares the whole resource plans the same write, and so acts in its own turn and rollout. */
const isUnseenByOthers = ({ instead, resource, provider }: BoundResource): boolean =>
  instead !== undefined || ownsParts(resource, provider);

/**
 * Makes each write leave a pending action for the neighbours that watch the resource. If a neighbour would not perform
 * that in this run, its service or command is appended, and acts only on the changes of `instance`.
 */
export async function withOtherWatchers(
  resources: readonly BoundResource[],
  { instance, neighbours, select }: { instance: string; neighbours: readonly Neighbour[]; select: FromCatalog },
  context: LeftoverContext,
  stage: 'plan' | 'staging' | 'change',
): Promise<readonly BoundResource[]> {
  // A plan only shows the appended ones, so most plans need no other catalog.
  if (neighbours.length === 0 || (stage === 'plan' && !resources.some(isUnseenByOthers))) return resources;
  const written = new Map(resources.filter(({ instead }) => instead?.do !== 'keep').map((it) => [idOf(it), it]));
  const hasLeftovers = resources.some(({ instead, letGo }) => instead ?? letGo);
  const listeners = new Map<string, readonly Listener[]>();
  const appended = new Map<string, Appended>();
  for (const { instance: owner, now, next, sibling } of neighbours) {
    const after = await watchersIn(next.catalogs, select, context);
    const current = await watchersIn(now.catalogs, select, context);
    const applied = hasLeftovers && sibling?.applied ? await watchersIn([sibling.applied], select, context) : [];
    for (const watcher of [...after, ...current, ...applied])
      for (const { action, because: id } of listenedBy(watcher)) {
        const bound = written.get(id);
        // A watcher that no longer names the resource still reacts to its removal.
        if (bound === undefined || !(after.includes(watcher) || (bound.instead ?? bound.letGo))) continue;
        const own = written.get(watcher.id);
        const isOwn = own?.provider.listensTo?.(own.params).some(({ because }) => because === id);
        if (isOwn || !after.some((other) => other.id === watcher.id)) continue;
        const running = current.find((other) => other.id === watcher.id);
        const acts = stage !== 'staging' && running !== undefined && !sibling?.due && isUnseenByOthers(bound);
        const listener = { service: listenerOf(watcher), action, because: acts ? `${id} by ${instance}` : id };
        const earlier = listeners.get(id) ?? [];
        if (earlier.some((other) => other.service === listener.service && other.action === action)) continue;
        listeners.set(id, [...earlier, listener]);
        const triggers = [...(appended.get(watcher.id)?.triggers ?? []), listener];
        if (acts) appended.set(watcher.id, { ...running, owner, triggers });
      }
  }
  return [
    ...resources.map((it) => (listeners.has(idOf(it)) ? { ...it, otherListeners: listeners.get(idOf(it)) } : it)),
    ...[...appended.values()].map((watcher, offset) => bindWatcher(watcher, resources.length + offset, context)),
  ];
}

type Appended = Watcher & { readonly owner: string; readonly triggers: readonly Listener[] };

function bindWatcher(watcher: Appended, index: number, context: LeftoverContext): BoundResource {
  const { provider, owner, triggers } = watcher;
  const { parallel: _, ...resource } = watcher.resource;
  const { want, write, remove, action, provable, repeatable, affects } = provider;
  const bound = bindWithoutSecrets(resource, index, provider, context);
  // Whether the service runs is up to its own instance.
  const { enabled: _a, running: _b, masked: _c, undoFailedRestart: _d, ...rest } = bound.params;
  const params = action === 'run' ? { ...rest, runOn: [] } : rest;
  const canRun = !bound.marked && resource.onlyIf === undefined && resource.guardWrites === undefined;
  const triggered: AnyProvider = {
    ...{ want, write, remove },
    ...(action && { action }),
    ...(provable && { provable }),
    ...(repeatable && { repeatable }),
    ...(affects && { affects }),
    leavesNothing: true,
    listensTo: () => triggers,
    async read(host, desired) {
      const pending = await pendingRestarts(host, listenerOf(watcher));
      const isDue = pending.some(({ because }) => triggers.some((trigger) => trigger.because === because));
      return isDue && canRun ? provider.read(host, desired) : [{ is: 'present', state: { ...want(params), isDue } }];
    },
    warnings: (_params, state) =>
      state?.isDue ? [diagnostic('pending_trigger', `it is triggered, but only ${owner} can run it`)] : [],
  };
  return { ...bound, resource: { ...resource, params }, params, provider: triggered };
}
