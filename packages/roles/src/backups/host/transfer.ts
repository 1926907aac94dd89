import { rm } from 'node:fs/promises';
import { runLong } from './commands.ts';
import { emptyDirectory } from './lock.ts';
import { findPart, readManifest } from './read-backup.ts';
import { type Session, transferDirectory } from './session.ts';
import { takeBackup } from './take-backup.ts';

// On the controller's disk, a host's backup is a tar file of a repository that contains only this backup.

export async function exportBackup(session: Session, id: string, archive: string): Promise<void> {
  const directory = transferDirectory(session);
  await emptyDirectory(directory);
  await takeBackup(session, id);
  const { host } = session.settings;
  const manifest = await readManifest(session, await findPart(session, id, host));
  // The controller stores files by checksum, so two hosts must not have equal manifests.
  await session.files.write(`${archive}.manifest`, `${manifest}note host ${host}\n`);
  await session.files.write(`${archive}.id`, `${id}\n`);
  await session.files.write(archive, '');
  await runLong(session, ['tar', '-C', directory, '--remove-files', '-cf', archive, session.settings.cluster]);
}

export async function importBackup(session: Session, archive: string): Promise<void> {
  const directory = transferDirectory(session);
  await emptyDirectory(directory);
  await runLong(session, ['tar', '-C', directory, '-xf', archive]);
  await rm(archive);
}
