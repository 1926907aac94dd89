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
export function siblingsOf(prepared: Prepared, target: PreparedInstance): NonNullable<HostPlanRequest['siblings']> {
  // The catalogs of rollbacks and recipes are not complete declarations.
  if (prepared.restores !== undefined || target.step !== undefined) return [];
  return instancesOn(prepared, target.host)
    .flatMap(({ instance, formerly, catalog, job }) =>
      instance === target.instance || catalog === null || job !== null
        ? []
        : [instance, ...formerly].map((name) => ({ instance: name, catalog })),
    )
    .slice(0, MAX_SIBLINGS);
}
