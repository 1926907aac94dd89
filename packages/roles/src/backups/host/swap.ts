import { chmod, chown, mkdir, rename, rm, rmdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { ignoreMissing } from '../repository/directory.ts';
import { runLong } from './commands.ts';
import { GUARD_STAMP, SET_ASIDE, STAGING } from './directories.ts';
import type { Session } from './session.ts';

/** A directory, and its restored contents on the same file system. */
export interface Staged {
  readonly directory: string;
  readonly restored: string;
  readonly isMountPoint: boolean;
}

function moveContents(session: Session, from: string, to: string): Promise<string> {
  const staying = [STAGING, `${SET_ASIDE}-*`].flatMap((name) => ['!', '-name', name]);
  return runLong(session, [
    'find',
    from,
    '-mindepth',
    '1',
    '-maxdepth',
    '1',
    ...staying,
    '-exec',
    'mv',
    '-t',
    to,
    '{}',
    '+',
  ]);
}

export async function swap(
  session: Session,
  { directory, restored, isMountPoint }: Staged,
  isDrill: boolean,
): Promise<void> {
  const time = session.clock
    .date()
    .toISOString()
    .replace(/[-:]|\.\d+/g, '');
  const aside = isMountPoint ? join(directory, `${SET_ASIDE}-${time}`) : `${directory}.before-restore-${time}`;
  await mkdir(aside, { mode: 0o700 });
  // Without its stamp, the start guard keeps the service from starting on half of the files.
  await rename(join(directory, GUARD_STAMP), join(aside, GUARD_STAMP)).catch(ignoreMissing);
  await moveContents(session, directory, aside);
  await moveContents(session, restored, directory);
  const { uid, gid, mode } = await stat(restored);
  await chown(directory, uid, gid);
  await chmod(directory, mode);
  await rm(join(directory, STAGING), { recursive: true });
  await runLong(session, ['sync', '-f', directory]);
  // A drill has checked that the directory was empty before the role was applied.
  if (isDrill) await rm(aside, { recursive: true });
  else
    await rmdir(aside).catch(() =>
      session.warn(diagnostic('previous_data_kept', `the previous contents of ${directory} are in ${aside}`)),
    );
}
