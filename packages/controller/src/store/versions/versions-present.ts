import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Database } from '../core/database.ts';
import { siteHostsOf } from '../hosts/host-roles.ts';
import { findHost } from '../hosts/hosts.ts';
import { partialWrites } from '../instances/partial-writes.ts';
import { findDeployment } from './deployments.ts';
import { instanceVersions, onLiveHosts } from './instance-versions.ts';

/**
 * Returns the versions that a site's hosts have, even if only in part. It also contains null if an instance is between two
 * versions, or a host has none of its roles yet.
 */
export async function versionsPresent(database: Database, site: string): Promise<ReadonlySet<number | null>> {
  const rows = onLiveHosts(database, await instanceVersions(database, site));
  const current = new Map(rows.map(({ instance, version }) => [instance, version]));
  const present = new Set<number | null>(current.values());
  for (const [run, writes] of Map.groupBy(
    onLiveHosts(database, await partialWrites(database, site)),
    (write) => write.run,
  )) {
    const version = (await findDeployment(database, run))?.version ?? null;
    if (writes.some(({ instance }) => current.get(instance) !== version)) present.add(version).add(null);
  }
  const configured = new Set(rows.map(({ instance }) => partsOfInstance(instance).host));
  const expected = siteHostsOf(database, site).filter(
    ({ host, roles }) => roles.length > 0 && !findHost(database, host)?.revoked,
  );
  if (expected.some(({ host }) => !configured.has(host))) present.add(null);
  return present;
}
