import type { BackupPart } from '@rolecall/protocol/backups/record';
import { sizeText } from '@rolecall/protocol/byte-size';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { describerOf } from './capture.ts';
import { runLong } from './commands.ts';
import { readManifest } from './read-backup.ts';
import type { Session } from './session.ts';

/** Compares the restored data with the backup's counts. */
export async function compareCounts(session: Session, part: BackupPart): Promise<void> {
  const describer = describerOf(session);
  if (!describer?.hasCount) {
    session.warn(
      diagnostic('counts_not_compared', "the role's `data` has no `count`, so the service was not asked for its data"),
    );
    return session.print(`${sizeText(part.bytes ?? 0)} with matching checksums`);
  }
  const manifest = `${session.settings.home}/tmp/restored-manifest`;
  await session.files.write(manifest, await readManifest(session, part));
  const isStarting = (error: unknown): boolean => /could not count/.test((error as Error).message);
  const verify = () => runLong(session, [describer.program, 'verify', manifest]);
  const summary = await session.retry(verify, { timeout: '10m', maxInterval: '30s', when: isStarting });
  // The controller puts these words before a drill's last line.
  session.print(summary.replace('restore verified: ', '').trim());
}
