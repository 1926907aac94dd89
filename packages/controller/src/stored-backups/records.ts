import type { HostName, RunId, UseName } from '@rolecall/protocol';
import type { BackupStatus } from '@rolecall/protocol/api/backups';
import type { BackupPart } from '@rolecall/protocol/backups/record';
import { type BackupSettings, repositoryLocation, subRepository } from '@rolecall/protocol/backups/settings';
import type { Owner } from '@rolecall/roles/backup-repository';
import type { Services } from '../contract/services.ts';
import { isDiskFullError } from '../disk-full.ts';
import { commit, type StoreWrite } from '../store/core/commit.ts';
import { Records } from '../store/records.ts';

/** The use whose backups are listed. */
export interface Subject {
  readonly site: string;
  readonly use: UseName;
  readonly hosts: readonly HostName[];
  readonly settings?: BackupSettings | undefined;
}

/** When `backups` was first applied, and when its `keep` or repository last changed. */
export interface Retention {
  readonly started: number;
  readonly changed: number;
}

/** The resolved `backups` setting of each applied use, by `SITE/USE`. It has markers in place of secrets. */
export const backupSettings = new Records<{
  readonly name: string;
  readonly deployment: RunId | null;
  readonly settings: BackupSettings;
  readonly isLimited: boolean;
  readonly since: number;
  readonly retention: Retention;
}>('backup-settings');

/** The last known contents of a use's directory in a repository. */
export interface Listing {
  readonly name: string;
  /** The members at the time, which decide who may see it. */
  readonly hosts: readonly HostName[];
  /** The secrets that have been the use's key. */
  readonly keys: readonly string[];
  /** How to read it, for as long as it is the use's repository. */
  readonly applied?: { readonly settings: BackupSettings | undefined; readonly isLimited: boolean } | undefined;
  /** When the controller last tried to update it. */
  readonly checked: number;
  readonly listed: BackupStatus['listed'];
  /** The reason why it may be out of date. */
  readonly error?: string | undefined;
  readonly owner?: Owner | undefined;
  readonly isForeign?: boolean;
  readonly parts: readonly BackupPart[];
  readonly unreadable: readonly string[];
  /** When each backup last passed a drill, by id. */
  readonly drills: Readonly<Record<string, number>>;
  readonly failures: readonly {
    readonly host: string;
    readonly id: string;
    readonly at: number;
    readonly message: string;
  }[];
  readonly retentionError?: string | undefined;
}

/** A listing outlives its use, as the backups do. */
export const listings = new Records<Listing>('backup-listing');

export const locationOf = (settings: BackupSettings | undefined): string | null =>
  settings?.repository ? repositoryLocation(subRepository(settings.repository, settings.cluster)) : null;

export const listingPrefix = (site: string, use: string): string => `${site}/${use} in `;
export const listingName = (site: string, use: string, settings: BackupSettings | undefined): string =>
  `${listingPrefix(site, use)}${locationOf(settings)}`;

/** Backups must be listed even while the controller's disk is full. */
export async function saveIfPossible({ database }: Pick<Services, 'database'>, write: StoreWrite): Promise<void> {
  await commit(database, write).catch((error: unknown) => {
    if (!isDiskFullError(error)) throw error;
  });
}
