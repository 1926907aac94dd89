import { currentSecrets } from '../../store/access/secrets.ts';
import type { Database } from '../../store/core/database.ts';
import { lastBackup } from '../../store/last-backup.ts';

/** Returns the site if the secret is the generated key of a cluster's backups. */
export const siteOfBackupKey = (secret: string): string | undefined =>
  /^backups\/([^/]+)\/[^/]+\/key$/.exec(secret)?.[1];

/** Returns the sites with a generated key that is newer than every backup of the controller. */
export async function sitesWithUnprotectedKeys(database: Database): Promise<ReadonlySet<string>> {
  const backedUp = (await lastBackup(database)) ?? 0;
  const newer = (await currentSecrets(database)).filter(({ at }) => at > backedUp);
  return new Set(newer.flatMap(({ name }) => siteOfBackupKey(name) ?? []));
}

export const unprotectedKeys = (site: string): string =>
  `only this controller has the keys to the backups of ${site}, so they are unreadable if it is lost`;
