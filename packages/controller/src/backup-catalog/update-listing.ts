import { secretsIn } from '@rolecall/protocol';
import type { BackupPart } from '@rolecall/protocol/backups/record';
import type { Services } from '../contract/services.ts';
import { messageOf } from '../fault.ts';
import { drillsOfUse } from '../store/content/drills.ts';
import { type Listing, listingName, locationOf } from '../stored-backups/records.ts';
import { type HostReport, readReports } from './host-reports.ts';
import type { RepositoryReader } from './read-repository.ts';
import type { StatefulUse } from './stateful-uses.ts';

export const emptyListing = ({ site, use, hosts, settings }: StatefulUse): Listing => ({
  ...{ name: listingName(site, use, settings), hosts, keys: [], checked: 0, listed: null },
  ...{ parts: [], unreadable: [], drills: {}, failures: [], error: 'the repository has not been read yet' },
});

/** The hosts' clocks differ, so the report that seems newest may have missed the end of another member's part. */
function partsOf(newest: HostReport, reports: readonly HostReport[]): readonly BackupPart[] {
  const ownView = ({ id, host }: BackupPart) =>
    reports.find((report) => report.host === host)?.parts.find((part) => part.id === id && part.host === host);
  return newest.parts.map((part) => {
    const own = part.state === 'running' ? ownView(part) : undefined;
    return own !== undefined && own.updated >= part.updated ? own : part;
  });
}

/** Lists a use's repository. Failing that, it relies on what the members last saw there, and then on the previous list. */
async function readListing(
  services: Services,
  reader: RepositoryReader,
  use: StatefulUse,
  previous: Listing,
  now: number,
): Promise<Listing> {
  const [contents, { found: reports, silent }] = await Promise.all([
    reader.read(use).catch((error: unknown) => messageOf(error)),
    readReports(services, use.hosts, use.use, locationOf(use.settings)),
  ]);
  const [newest] = reports.filter(({ listed }) => listed > 0).sort((a, b) => b.listed - a.listed);
  const listing: Listing = {
    ...previous,
    hosts: use.hosts.length > 0 ? use.hosts : previous.hosts,
    keys: [...new Set([...previous.keys, ...secretsIn(use.settings?.key ?? '')])],
    checked: now,
    failures: [
      ...reports.flatMap(({ host, failure }) => (failure === undefined ? [] : { ...failure, host })),
      ...previous.failures.filter(({ host }) => silent.has(host)),
    ],
    retentionError:
      reports.length > 0
        ? reports.find(({ retentionError }) => retentionError)?.retentionError
        : previous.retentionError,
  };
  if (typeof contents !== 'string')
    return { ...listing, ...contents, listed: { by: 'controller', at: now }, error: undefined };
  const [silence] = silent.values();
  const error = `the controller cannot read the repository (${contents}), and ${silence === undefined ? 'no member has a newer list' : `has no report from ${silence}`}`;
  if (newest === undefined || newest.listed < (previous.listed?.at ?? 0)) return { ...listing, error };
  return {
    ...listing,
    parts: partsOf(newest, reports),
    unreadable: [],
    listed: { by: 'hosts', at: Math.min(newest.listed, now) },
    error: silence && error,
  };
}

/** Returns the new listing. It keeps the time of each drill, because the store forgets old drills. */
export async function updateListing(
  services: Services,
  reader: RepositoryReader,
  use: StatefulUse,
  previous: Listing,
  now: number,
): Promise<Listing> {
  const listing = await readListing(services, reader, use, previous, now);
  const passed = await drillsOfUse(services.database, use.site, use.use);
  const drills = listing.parts.map(
    ({ id }) => [id, Math.max(listing.drills[id] ?? 0, previous.drills[id] ?? 0, passed.get(id) ?? 0)] as const,
  );
  return { ...listing, drills: Object.fromEntries(drills.filter(([, at]) => at > 0)) };
}
