import type { LockRequest, SiteDocument } from '@rolecall/protocol';
import type { PreparedInstance } from './prepared.ts';
import { drillUse } from './recipe/drill.ts';

/**
 * Ties locks on a site's own clusters to that site. A lock on a cluster that the site does not have stays global,
 * because it is how a job in one site protects a cluster in another.
 */
export function scopeLocks(site: SiteDocument, instances: readonly PreparedInstance[]): readonly PreparedInstance[] {
  const own = new Set(site.uses.flatMap(({ use }) => [use, drillUse(use)]));
  const scoped = (lock: LockRequest): LockRequest =>
    lock.of === 'cluster' && own.has(lock.cluster) ? { ...lock, site: site.name } : lock;
  return instances.map((node) => (node.locks.length === 0 ? node : { ...node, locks: node.locks.map(scoped) }));
}
