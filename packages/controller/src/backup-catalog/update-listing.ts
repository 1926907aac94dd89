import { secretsIn } from '@rolecall/protocol';
import type { BackupPart } from '@rolecall/protocol/backups/record';
import { parseBackupSchedule } from '@rolecall/protocol/backups/schedule';
import type { Services } from '../contract/services.ts';
import { messageOf } from '../fault.ts';
import { drillsOfUse } from '../store/content/drills.ts';
import { findHost } from '../store/hosts/hosts.ts';
import { type Listing, listingName, locationOf } from '../stored-backups/records.ts';
import { type HostReport, readReports } from './host-reports.ts';
import type { RepositoryReader } from './read-repository.ts';
import type { StatefulUse } from './stateful-uses.ts';

const HOUR_MS = 3_600_000;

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

/** Returns the reason why the newest report may lack a backup, or undefined if it can be relied on. */
function findGap(
  { database }: Services,
  { hosts, settings }: StatefulUse,
  reports: readonly HostReport[],
  now: number,
): string | undefined {
  const listed = Math.max(...reports.map((report) => report.listed));
  const absent = hosts.find((name) => {
    const host = findHost(database, name);
    // A lost member may have taken the last backup.
    return host?.revoked ? (host.lastSeen ?? 0) >= listed : !reports.some((report) => report.host === name);
  });
  if (absent !== undefined) return `has no report from ${absent}`;
  const periodMs = parseBackupSchedule(settings?.schedule || '')?.periodMs ?? 24 * HOUR_MS;
  return now - listed > periodMs + HOUR_MS ? 'no member has read it recently' : undefined;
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
  const gap = silence === undefined ? findGap(services, use, reports, now) : `has no report from ${silence}`;
  const error = `the controller cannot read the repository (${contents})${gap === undefined ? '' : `, and ${gap}`}`;
  if (newest === undefined || newest.listed < (previous.listed?.at ?? 0)) return { ...listing, error };
  // Unlike a missing route, a server's refusal applies to the hosts too.
  const isRefused = use.settings?.repository?.type === 's3' && contents.startsWith('the repository ');
  return {
    ...listing,
    parts: partsOf(newest, reports),
    unreadable: newest.unreadable,
    listed: { by: 'hosts', at: Math.min(newest.listed, now) },
    error: gap !== undefined || isRefused ? error : undefined,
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
