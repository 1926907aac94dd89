import { MAX_CLOCK_SKEW_MS } from '@rolecall/protocol/backups/record';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { CheckOrigin } from '../backup/read.ts';
import { type Archive, type ArchivedBackup, fileOf, listArchive, shortFingerprint } from './archive.ts';
import { fingerprintOfKey } from './fingerprint.ts';

const MAX_SHOWN = 20;
const CLOCK_TOLERANCE_MS = 1_000;

const listed = (backups: readonly ArchivedBackup[]): string =>
  backups
    .slice(0, MAX_SHOWN)
    .map(({ id }) => id)
    .join(', ');

function unreadable(cause: Error): never {
  throw new ControllerError('unreadable', cause.message, { cause });
}

/** Returns why the newest backup may not be the right one. */
function findDoubt(newest: ArchivedBackup, all: readonly ArchivedBackup[], fingerprint: string | undefined) {
  if (newest.at > Date.now() + MAX_CLOCK_SKEW_MS) return 'the newest backup is dated in the future';
  if (fingerprint === undefined)
    return all.some(({ controller }) => controller !== newest.controller)
      ? 'several controllers have backups'
      : undefined;
  const own = shortFingerprint(fingerprint);
  return newest.controller === own ? undefined : `the newest backup is not from the recovery key's controller (${own})`;
}

function choose(location: string, all: readonly ArchivedBackup[], wanted: string, fingerprint: string | undefined) {
  const backup = wanted === 'latest' ? all[0] : all.find(({ id }) => id === wanted);
  const hint = all.length === 0 ? "check the site's name and `repository`" : `select one by its id: ${listed(all)}`;
  if (backup === undefined)
    throw new ControllerError(
      'no_backup',
      `${location} has no ${wanted === 'latest' ? 'backups' : `backup ${wanted}`}`,
      { hint },
    );
  const doubt = wanted === 'latest' ? findDoubt(backup, all, fingerprint) : undefined;
  if (doubt === undefined) return backup;
  throw new ControllerError('ambiguous', `in ${location}, ${doubt}`, { hint });
}

/** age does not authenticate senders, and hosts can write to the repository. Only the controller has its CA's key. */
const originCheck =
  ({ id, at, controller }: ArchivedBackup, fingerprint: string | undefined): CheckOrigin =>
  (manifest, caKey) => {
    const hint = 'select another backup by its id, and find out who else writes to the repository';
    const found = fingerprintOfKey(caKey);
    if (shortFingerprint(found) !== controller || found !== (fingerprint ?? found))
      throw new ControllerError('wrong_origin', `the backup ${id} was written by another controller`, {
        hint: `${hint}. If you have reinstalled the controller since \`data keygen\`, remove the line "# controller" from the key file`,
      });
    if (manifest.at >= at - CLOCK_TOLERANCE_MS) return;
    const made = new Date(manifest.at).toISOString();
    throw new ControllerError('wrong_origin', `the backup ${id} is a copy of an older one, from ${made}`, { hint });
  };

export interface SelectedBackup {
  readonly name: string;
  /** The ids of the other backups, as text. */
  readonly others: string;
  readonly content: AsyncIterable<Uint8Array>;
  readonly checkOrigin: CheckOrigin;
}

/**
 * Finds a backup by its id, or the newest for `latest`. It never falls back to an older one, which may lack keys.
 * @throws ControllerError `unreadable`, `no_backup`, `ambiguous`
 */
export async function selectBackup(
  archive: Archive,
  wanted: string,
  fingerprint: string | undefined,
): Promise<SelectedBackup> {
  const all = await listArchive(archive).catch(unreadable);
  const backup = choose(archive.location, all, wanted, fingerprint);
  async function* download(): AsyncGenerator<Uint8Array> {
    try {
      yield* archive.download(fileOf(backup.id));
    } catch (cause) {
      unreadable(cause as Error);
    }
  }
  return {
    name: `${archive.location}/${fileOf(backup.id)}`,
    others: listed(all.filter((other) => other !== backup)),
    content: download(),
    checkOrigin: originCheck(backup, fingerprint),
  };
}
