import { isDeepStrictEqual } from 'node:util';
import type { CatalogResource } from '@rolecall/protocol';
import { resourceId } from '@rolecall/protocol/id-parts';
import type { InstanceHistory } from '../../state/ledger/instance-history.ts';
import { type BoundResource, idOf } from '../engine/bound.ts';
import { bindWithoutSecrets, blankedParams, type LeftoverContext } from '../leftovers/bind-without-secrets.ts';
import { fromNeighbours } from '../leftovers/neighbours.ts';
import { ownsParts } from '../leftovers/release-parts.ts';
import { UNSEEN } from '../leftovers/removal-providers.ts';
import { type Surroundings, withoutUsedPathsInRollback } from '../leftovers/used-paths.ts';
import { providerOf } from '../packs/provider-of.ts';
import { dataKeeper, isNewAccount } from './keep-data.ts';
import { mergeSteps } from './merge-steps.ts';
import type { SnapshotRecord } from './record.ts';
import { isUndoable, restoreProvider } from './restore-provider.ts';

/**
 * Binds the resources that restore a run's snapshots, in reverse write order. Services that ran follow. New
 * accounts go last, because a user cannot be removed while a service still runs as that user.
 * @param around Has the instances that the rollback leaves alone, and whose resources and paths must therefore stay.
 */
export async function bindUndo(
  stored: readonly SnapshotRecord[],
  past: InstanceHistory,
  context: LeftoverContext,
  around?: Surroundings,
): Promise<readonly BoundResource[]> {
  const records = mergeSteps(stored);
  const isLast = (record: SnapshotRecord): boolean =>
    record.prior !== null && providerOf(record.resource, context.by)?.restoresLast?.(record.prior) === true;
  const order = [
    ...records.filter((record) => !isLast(record) && !isNewAccount(record)).reverse(),
    ...records.filter(isLast),
    ...records.filter(isNewAccount).reverse(),
  ];
  const keepingData = dataKeeper(records);
  const bounds: BoundResource[] = [];
  const idIn = ({ resource: { kind, key } }: { readonly resource: CatalogResource }): string => resourceId(kind, key);
  // A service that was running must still be restarted with its restored files.
  const ids = new Set(records.filter((it) => !isLast(it)).map(idIn));
  const shared = (resource: CatalogResource) => (ids.has(idIn({ resource })) ? [{ resource }] : []);
  const others = around === undefined ? [] : await fromNeighbours(around.neighbours, around.select, shared);
  const outside = new Map(others.map((other) => [idIn(other), other]));
  for (const record of order)
    bounds.push(keepingData(record, await bindOne(record, bounds.length, past, context, outside.get(idIn(record)))));
  return around === undefined ? bounds : withoutUsedPathsInRollback(bounds, around);
}

async function bindOne(
  record: SnapshotRecord,
  index: number,
  past: InstanceHistory,
  context: LeftoverContext,
  other: { readonly instance: string; readonly resource: CatalogResource } | undefined,
): Promise<BoundResource> {
  const { resource, place, prior, there, made, steps, unsaved } = record;
  const provider = providerOf(resource, context.by);
  const kept = (reason: string): BoundResource => ({
    ...bindWithoutSecrets(resource, index, UNSEEN, context),
    place,
    instead: { do: 'keep', reason },
  });
  if (prior === null || !isUndoable(provider)) {
    const advice =
      'runOn' in resource.params ? '. A change triggered it, so run it by hand if the restored state needs it too' : '';
    return kept(`${resource.kind} resources cannot be rolled back${advice}`);
  }
  const reason = provider.keptByUndo?.(prior);
  if (reason !== undefined) return kept(reason);
  if (other !== undefined && !ownsParts(resource, provider)) {
    // If it declares something else, it may still have the version that is being restored.
    const isAlike = provider.restoresLast !== undefined || isDeepStrictEqual(other.resource.params, resource.params);
    if (!there || isAlike) return kept(`${other.instance} also declares it`);
  }
  const bound = bindWithoutSecrets(resource, index, provider, context);
  const others = ownsParts(resource, provider) ? await past.othersOf(idOf(bound)) : [];
  const beside = others.length === 0 && prior.released === undefined ? undefined : provider.shared?.priorBeside;
  const desired = (await beside?.(bound.host, bound.params, prior, others.map(blankedParams))) ?? prior;
  const restorer = restoreProvider(provider, desired, resource.key);
  return {
    ...bound,
    provider: restorer,
    place,
    instead: { do: 'restore', there, made, unsaved, ...(steps && { steps }) },
  };
}
