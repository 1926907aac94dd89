import type { CatalogResource, Sha256 } from '@rolecall/protocol';
import { resourceId } from '@rolecall/protocol/id-parts';
import type { AnyProvider, PendingRestart } from '@rolecall/resources';
import type { FromCatalog, Leftover } from '../../state/ledger/instance-history.ts';
import type { DeclarationRef } from '../../state/ledger/ledger.ts';
import { workId } from '../../state/work.ts';
import { type BoundResource, idOf } from '../engine/bound.ts';
import { providerOf } from '../packs/provider-of.ts';
import { bindWithoutSecrets, type LeftoverContext } from './bind-without-secrets.ts';
import { ownsParts, type PartsHistory, releasedParts } from './release-parts.ts';
import { formatKeepReason, type RemovalAction, removalActionOf } from './removal-action.ts';
import { forcedRemovalProvider, keptProvider, NOTHING, removalProvider, UNSEEN } from './removal-providers.ts';
import { type Surroundings, withDeletedContents, withoutUsedPaths } from './used-paths.ts';

/**
 * Binds leftovers in order, after the catalog's own resources. Declared services that watched a removed resource get a
 * second pass at the end, so that they restart in the same run.
 */
export async function bindLeftovers(
  leftovers: readonly Leftover[],
  declared: Declared,
  around: Surroundings,
  parts: PartsHistory,
  context: LeftoverContext,
): Promise<readonly BoundResource[]> {
  const first = declared.resources.length;
  const bounds: BoundResource[] = [];
  const former = await formerOf(leftovers, declared, around.select);
  for (const leftover of leftovers) {
    const { catalog, index } = leftover;
    const resource = former.get(catalog)?.get(index);
    if (resource === undefined) throw new Error(`the catalog ${catalog} has no resource ${index}`);
    const place: DeclarationRef = { catalog, index };
    await context.by.packs?.loadAdmitted([resource]);
    const provider = providerOf(resource, context.by) ?? sameKind(resource, declared);
    const letting = await releasedParts(leftover.id, provider, undefined, parts, context);
    bounds.push({ ...bindOne(resource, leftover, letting, provider, first + bounds.length, context), place });
  }
  await keepNeeded(bounds, context);
  const safe = await withDeletedContents(await withoutUsedPaths(bounds, around), around);
  const removed = new Set(safe.filter(({ instead, letGo }) => instead?.do === 'remove' || letGo).map(idOf));
  return [...safe, ...secondPass(declared, removed, former, first + bounds.length, context)];
}

/** The catalog being applied and its bound resources. */
interface Declared {
  readonly catalog: Sha256;
  readonly resources: readonly BoundResource[];
}

/** Resources of earlier catalogs, by catalog and index: the leftovers, and listeners that are still declared. */
type PreviousResources = ReadonlyMap<Sha256, ReadonlyMap<number, CatalogResource>>;

async function formerOf(
  leftovers: readonly Leftover[],
  { resources }: Declared,
  fromCatalog: FromCatalog,
): Promise<PreviousResources> {
  const listening = new Set(resources.filter(({ provider }) => provider.listensTo !== undefined).map(idOf));
  const former = new Map<Sha256, ReadonlyMap<number, CatalogResource>>();
  for (const [catalog, group] of Map.groupBy(leftovers, (leftover) => leftover.catalog)) {
    const left = new Set(group.map(({ index }) => index));
    const chosen = await fromCatalog(catalog, (resource, index) =>
      left.has(index) || listening.has(resourceId(resource.kind, resource.key))
        ? ([index, resource] as const)
        : undefined,
    );
    former.set(catalog, new Map(chosen));
  }
  return former;
}

/** Finds a declared provider of the same kind, so that a newer pack can remove what a revoked one created. */
const sameKind = ({ kind }: CatalogResource, { resources }: Declared): AnyProvider | undefined =>
  resources.find(({ resource }) => resource.kind === kind)?.provider;

/** @param letting The parts to release, if the resource was only partly managed. */
function bindOne(
  resource: CatalogResource,
  { made, shared }: Leftover,
  letting: ReleasedParts,
  provider: AnyProvider | undefined,
  index: number,
  context: LeftoverContext,
): BoundResource {
  // The rest of the resource belongs to others.
  if (letting !== undefined && provider !== undefined && (shared || !made)) {
    return { ...bindWithoutSecrets(resource, index, provider, context), ...letting };
  }
  const { remove } = resource;
  const isNothing = shared || (remove !== 'always' && made && letting === undefined && ownsParts(resource, provider));
  const fate = isNothing && remove !== 'keep' ? FORGOTTEN : removalActionOf(resource, made, provider);
  const bound = {
    ...bindWithoutSecrets(resource, index, behaviour(fate, resource, provider), context),
    ...(letting && { params: letting.params }),
  };
  switch (fate.is) {
    case 'removed':
    case 'forgotten':
      return { ...bound, instead: { do: 'remove' } };
    case 'kept':
      return { ...bound, instead: { do: 'keep', reason: fate.reason } };
  }
}

type ReleasedParts = Awaited<ReturnType<typeof releasedParts>>;
const FORGOTTEN: RemovalAction = { is: 'forgotten' };

/** Rebinds, in place, the leftovers that something else still needs, so that they are kept. */
async function keepNeeded(bounds: BoundResource[], context: LeftoverContext): Promise<void> {
  const removed = bounds.filter(({ instead }) => instead?.do === 'remove');
  const providerKey = ({ resource: { kind, pack } }: BoundResource): string => `${kind} ${pack ?? ''}`;
  for (const ofKind of Map.groupBy(removed, providerKey).values()) {
    const [first] = ofKind;
    const provider = first && providerOf(first.resource, context.by);
    if (provider?.neededBy === undefined || first === undefined) continue;
    const reasons = await provider.neededBy(
      first.host,
      ofKind.map(({ params }) => params),
      ofKind.map(({ resource }) => resource.remove !== undefined),
    );
    for (const [i, bound] of ofKind.entries()) {
      const needed = reasons[i];
      if (needed === undefined) continue;
      const instead = { do: 'keep', reason: formatKeepReason(needed) } as const;
      bounds[bounds.indexOf(bound)] = { ...bound, provider: keptProvider(provider), instead };
    }
  }
}

function behaviour(fate: RemovalAction, { remove }: CatalogResource, provider: AnyProvider | undefined): AnyProvider {
  if (fate.is === 'forgotten') return NOTHING;
  if (provider === undefined || provider.action === 'run') return UNSEEN;
  if (fate.is === 'kept') return keptProvider(provider);
  return remove === undefined ? removalProvider(provider) : forcedRemovalProvider(provider);
}

/** Returns the declared resources that watch, or used to watch, something being removed. */
function secondPass(
  declared: Declared,
  removed: ReadonlySet<string>,
  former: PreviousResources,
  first: number,
  context: LeftoverContext,
): readonly BoundResource[] {
  if (removed.size === 0) return [];
  const repeated: BoundResource[] = [];
  for (const bound of declared.resources) {
    const { provider } = bound;
    if (provider.listensTo === undefined) continue;
    const listened = [bound.resource, ...[...former.values()].flatMap((of) => [...of.values()].filter(isSame(bound)))]
      .flatMap(({ params }) => provider.listensTo?.(params) ?? [])
      .filter(({ because }) => removed.has(because));
    if (listened.length === 0) continue;
    const index = first + repeated.length;
    const host = context.by.hostFor({
      id: workId(context.work, index),
      hide: context.hide,
      onOutput: context.by.onOutput,
    });
    const place: DeclarationRef = { catalog: declared.catalog, index: bound.index };
    repeated.push({ ...bound, index, host, place, provider: listeningTo(provider, listened) });
  }
  return repeated;
}

const isSame =
  (bound: BoundResource) =>
  ({ kind, key }: CatalogResource): boolean =>
    resourceId(kind, key) === idOf(bound);

const listeningTo = (provider: AnyProvider, pending: readonly PendingRestart[]): AnyProvider => ({
  ...provider,
  listensTo: () => pending,
});
