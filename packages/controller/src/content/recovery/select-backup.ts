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

function choose(location: string, all: readonly ArchivedBackup[], wanted: string, fingerprint: string | undefined) {
  const controller = fingerprint && shortFingerprint(fingerprint);
  const candidates = all.filter((backup) =>
    wanted === 'latest' ? backup.controller === (controller ?? backup.controller) : backup.id === wanted,
  );
  const hint = all.length === 0 ? "check the site's name and `repository`" : `it has: ${listed(all)}`;
  const [first] = candidates;
  if (first === undefined) {
    const which = controller ? `of the recovery key's controller (${controller})` : 'of a controller';
    throw new ControllerError('no_backup', `${location} has no backup ${wanted === 'latest' ? which : wanted}`, {
      hint,
    });
  }
  if (candidates.every((backup) => backup.controller === first.controller)) return first;
  throw new ControllerError('ambiguous', `${location} has backups of several controllers: select one by its id`, {
    hint,
  });
}

/** age does not authenticate senders, and hosts can write to the repository. Only the controller has its CA's key. */
const originCheck =
  ({ id, at, controller }: ArchivedBackup, fingerprint: string | undefined): CheckOrigin =>
  (manifest, caKey) => {
    const hint = 'select another backup by its id, and find out who else writes to the repository';
    const found = fingerprintOfKey(caKey);
    if (shortFingerprint(found) !== controller || found !== (fingerprint ?? found))
      throw new ControllerError('wrong_origin', `the backup ${id} was written by another controller`, { hint });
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
