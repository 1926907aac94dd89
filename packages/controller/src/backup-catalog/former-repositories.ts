import type { BackupProblem } from '@rolecall/protocol/api/backups';
import type { Services } from '../contract/services.ts';
import { type Listing, listingName, listingPrefix, listings, saveIfPossible } from '../stored-backups/records.ts';
import { dateText, type Row, repositoryRows } from '../stored-backups/repository-rows.ts';
import type { RepositoryReader } from './read-repository.ts';
import type { StatefulUse } from './stateful-uses.ts';
import { updateListing } from './update-listing.ts';

/** Returns the listings of the repositories that a use has had, apart from its present one. */
export async function formerListings(
  { database }: Services,
  { site, use, settings, error }: StatefulUse,
): Promise<readonly Listing[]> {
  if (error !== undefined) return [];
  const all = await listings.withPrefix(database, listingPrefix(site, use));
  return all.filter(({ name, isForeign }) => name !== listingName(site, use, settings) && !isForeign);
}

/** Reads each previous repository one last time, because a backup may have arrived just before the change. */
export async function closeFormerListings(
  services: Services,
  reader: RepositoryReader,
  use: StatefulUse,
  now: number,
): Promise<void> {
  for (const { applied, ...listing } of await formerListings(services, use)) {
    if (applied === undefined) continue;
    const last = await updateListing(services, reader, { ...use, ...applied, hosts: listing.hosts }, listing, now);
    await saveIfPossible(services, listings.put(last));
  }
}

/** After a change of repository, or its rollback, `--from latest` would otherwise select an older backup. */
export function newerElsewhere(
  { site, use, setting }: StatefulUse,
  former: readonly Listing[],
  newest: Row | undefined,
  now: number,
): readonly BackupProblem[] {
  if (setting === 'off' && newest === undefined) return [];
  const [newer] = former
    .flatMap((listing) => repositoryRows(listing).map((row) => ({ ...row, listing: listing.name })))
    .filter(({ state, started }) => state === 'complete' && started > (newest?.started ?? 0) && started <= now)
    .sort((a, b) => b.started - a.started);
  if (newer === undefined) return [];
  const location = newer.listing.slice(listingPrefix(site, use).length);
  const message = `its newest backup, from ${dateText(newer.started)}, is in another repository: ${location}`;
  return [{ kind: 'elsewhere', message, backup: newer.id }];
}
