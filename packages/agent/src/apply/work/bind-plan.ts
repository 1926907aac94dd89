import type { Catalog, Removal, ToAgentOf } from '@rolecall/protocol';
import type { Host } from '@rolecall/resources';
import type { HostFor } from '../../host/contract.ts';
import type { InstanceHistory } from '../../state/ledger/instance-history.ts';
import type { BoundCatalog } from '../catalog/bind.ts';
import { type BoundResource, idOf } from '../engine/bound.ts';
import { type UnapprovedCatalog, withoutNewPrograms } from '../guards/unapproved.ts';
import type { GuardWriteAccess } from '../guards/write-access.ts';
import { bindWork, pastOf } from './bind-work.ts';
import type { WorkDeps } from './deps.ts';
import { appliedProgramsOf, withHostFor, writeAccessFor } from './with-guards.ts';

/** A plan's resources, and the host that it reads them from. */
export interface BoundPlan extends BoundCatalog {
  readonly host: Host;
  readonly unapproved: UnapprovedCatalog | undefined;
  readonly writeAccess: GuardWriteAccess;
}

export async function bindPlan(message: ToAgentOf<'plan'>, declared: Catalog, given: WorkDeps): Promise<BoundPlan> {
  if (message.applied === undefined) given.applied?.delete(declared.instance);
  else given.applied?.set(declared.instance, message.applied);
  const unapproved =
    message.unapproved && withoutNewPrograms(declared, given.binding, await appliedProgramsOf(declared, given));
  const { catalog = declared, binding = given.binding } = unapproved ?? {};
  const writeAccess = writeAccessFor(catalog, given);
  const parts = withHostFor({ ...given, binding }, sharedHost(writeAccess.wrap(binding.hostFor)));
  const task = {
    catalog,
    hash: message.catalog,
    sealed: message.sealed,
    exclusive: message.exclusive,
    siblings: message.siblings,
    work: `plan:${message.id}`,
  };
  const past = pastOf(task, parts);
  const leftovers = await past.leftovers(message.siblings);
  const bound = await bindWork(task, { past, leftovers, isWhole: true, isPlan: true }, parts);
  const bounds = unapproved === undefined ? bound.resources : bound.resources.map(unapproved.restrict);
  const resources =
    catalog.undo === null
      ? withRemovalChanges(
          await withEarlierParams(withManagedFiles(bounds, catalog), past),
          catalog,
          await past.removals(),
        )
      : bounds;
  const host = parts.binding.hostFor({ id: task.work, hide: bound.hide, onOutput: binding.onOutput });
  return { resources, hide: bound.hide, host, unapproved, writeAccess };
}

/** In an apply each resource has its own `Host`, which names its commands. A plan runs none, so one serves them all. */
function sharedHost(hostFor: HostFor): HostFor {
  let host: Host | undefined;
  return (work) => {
    host ??= hostFor(work);
    return host;
  };
}

/** Gives each artifact the paths inside it that the catalog declares, or accepts with `unmanaged`. */
const withManagedFiles = (bounds: readonly BoundResource[], { resources }: Catalog): readonly BoundResource[] =>
  bounds.map((bound) => {
    if (bound.resource.kind !== 'artifact') return bound;
    const managed = resources
      .map(({ kind, key }) => (kind === 'unmanaged' ? key.replace(/^\w+ /, '') : key))
      .filter((path) => path.startsWith(`${bound.resource.key}/`));
    return { ...bound, params: { ...bound.params, managed } };
  });

async function withEarlierParams(
  bounds: readonly BoundResource[],
  past: InstanceHistory,
): Promise<readonly BoundResource[]> {
  const earlier = await past.lastDeclared(
    new Set(bounds.filter(({ provider }) => provider.keptIfOmitted ?? provider.warningsAboutEdit).map(idOf)),
  );
  return bounds.map((bound) => {
    const before = earlier.get(idOf(bound))?.params;
    if (before === undefined) return bound;
    const omitted = bound.provider.keptIfOmitted?.filter((name) => name in before && !(name in bound.params));
    return { ...bound, omitted, before };
  });
}

/** Flags declared resources whose `remove` setting has changed since the last apply. */
const withRemovalChanges = (
  bounds: readonly BoundResource[],
  { resources: declared }: Catalog,
  removals: ReadonlyMap<string, Removal | undefined>,
): readonly BoundResource[] =>
  bounds.map((bound) => {
    const [id, to] = [idOf(bound), bound.resource.remove ?? null];
    const from = removals.get(id) ?? null;
    const leavesNothing = bound.provider.leavesNothing === true || bound.provider.action === 'run';
    if (bound.index >= declared.length || !removals.has(id) || from === to || leavesNothing) return bound;
    return { ...bound, fate: { how: 'value', property: 'remove', from, to } };
  });
