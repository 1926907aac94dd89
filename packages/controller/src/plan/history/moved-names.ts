import type { ClusterRecord, Finding, HostName, InstanceId, SiteDocument, UseName } from '@rolecall/protocol';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import { appliedOf } from '../../store/applied/applied.ts';
import { clusterRecord } from '../../store/applied/cluster-records.ts';
import type { Database } from '../../store/core/database.ts';

/** Returns an instance's current name, after applying the site's `moved` declarations. */
export function presentName({ moved }: SiteDocument, former: InstanceId): InstanceId {
  const { use, host } = partsOfInstance(former);
  return instanceId(moved.uses[use] ?? use, moved.hosts[host] ?? host);
}

/** Returns a cluster's stored record, falling back to its former name. */
export async function recordFor(database: Database, site: SiteDocument, use: UseName): Promise<ClusterRecord | null> {
  const former = Object.entries(site.moved.uses).find(([, to]) => to === use)?.[0];
  const record =
    (await clusterRecord(database, site.name, use)) ??
    (former === undefined ? null : await clusterRecord(database, site.name, former));
  return record === null ? null : { ...record, founder: site.moved.hosts[record.founder] ?? record.founder };
}

/** Returns the hosts that a use has been applied on, under their current names. */
export const appliedHosts = async (
  database: Database,
  site: SiteDocument,
  use: UseName,
): Promise<readonly HostName[]> =>
  [...(await appliedOf(database, site.name)).keys()]
    .map((instance) => partsOfInstance(presentName(site, instance)))
    .flatMap((parts) => (parts.use === use ? [parts.host] : []));

/** Reports invalid `moved` declarations: from a name that is still in use, or to one that does not exist. */
export function moveFindings(site: SiteDocument): readonly Finding[] {
  const uses = new Set<string>(site.uses.map(({ use }) => use));
  const isHost = (name: string) => Object.hasOwn(site.hosts, name);
  return [
    ...Object.entries(site.moved.uses).flatMap(([from, to]) => checkMove(site, from, to, (name) => uses.has(name))),
    ...Object.entries(site.moved.hosts).flatMap(([from, to]) => checkMove(site, from, to, isHost)),
  ];
}

function checkMove(site: SiteDocument, from: string, to: string, exists: (name: string) => boolean): Finding[] {
  const message = exists(from)
    ? `${from} is marked as moved to ${to}, but the site still declares ${from}`
    : exists(to)
      ? undefined
      : `${from} is marked as moved to ${to}, but the site does not declare ${to}`;
  return message === undefined ? [] : [{ code: 'bad_move', message, at: site.source }];
}
