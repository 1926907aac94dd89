import { type HostName, MAX_SIBLINGS } from '@rolecall/protocol';
import type { HostPlanRequest } from '../../contract/hub.ts';
import type { Prepared, PreparedInstance } from '../prepared.ts';

const indexes = new WeakMap<Prepared, ReadonlyMap<HostName, readonly PreparedInstance[]>>();

export function instancesOn(prepared: Prepared, host: HostName): readonly PreparedInstance[] {
  const byHost = indexes.get(prepared) ?? Map.groupBy(prepared.instances, (node) => node.host);
  indexes.set(prepared, byHost);
  return byHost.get(host) ?? [];
}

/**
 * Returns the new catalogs of the host's other instances. Without them, two instances that drop a shared resource would
 * each expect the other to keep it, and no plan would list its removal.
 */
export function siblingsOf(prepared: Prepared, target: PreparedInstance): HostPlanRequest['siblings'] {
  // A recipe changes only one use. A drill must not affect the host's roles at all.
  if (target.step !== undefined) return target.step.request.recipe === 'drill' ? undefined : [];
  return siblingsAmong(instancesOn(prepared, target.host), target, prepared.restores !== undefined, () => ({}));
}

type Member = Pick<PreparedInstance, 'instance' | 'formerly' | 'catalog' | 'becomes'> & { readonly job: unknown };

/** Lists the other instances under each of their names. In a rollback, they return to an earlier catalog. */
export function siblingsAmong<Node extends Member, Details extends object>(
  onHost: readonly Node[],
  own: Member,
  isRollback: boolean,
  detailsOf: (node: Node) => Details,
) {
  return onHost
    .flatMap((node) => {
      const catalog = isRollback ? node.becomes : node.catalog;
      if (node.instance === own.instance || catalog === null || node.job !== null) return [];
      return [node.instance, ...node.formerly].map((instance) => ({ instance, catalog, ...detailsOf(node) }));
    })
    .slice(0, MAX_SIBLINGS);
}
