import { chmod, chown, mkdir, realpath, rename, rm, rmdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { BackupPart } from '@rolecall/protocol/backups/record';
import { sizeText } from '@rolecall/protocol/byte-size';
import { ProgramError } from '../../program/errors.ts';
import { ignoreMissing } from '../repository/directory.ts';
import { describerOf } from './capture.ts';
import { runLong } from './commands.ts';
import { GUARD_STAMP, LAYOUT_FILE, type Layout, SET_ASIDE, STAGING } from './directories.ts';
import { emptyDirectory } from './lock.ts';
import { restoreOwners } from './owners.ts';
import { extract, pipeFile, readFile, readManifest } from './read-backup.ts';
import { literalPattern } from './restic.ts';
import type { Session } from './session.ts';

/** A directory, and its restored contents on the same file system. */
interface Staged {
  readonly directory: string;
  readonly restored: string;
  readonly isMountPoint: boolean;
}

async function mountPoints(session: Session): Promise<readonly string[]> {
  const output = await runLong(session, ['findmnt', '--json', '--list', '--output', 'TARGET']);
  return (JSON.parse(output) as { filesystems: readonly { target: string }[] }).filesystems.map(({ target }) => target);
}

async function stage(session: Session, part: BackupPart, layout: Layout, directory: string, former: string) {
  const mounts = await mountPoints(session);
  const inner = mounts.find((mount) => mount.startsWith(`${directory}/`));
  if (inner !== undefined)
    throw new ProgramError(
      `${inner} is a volume inside ${directory}, so it cannot be set aside: unmount it for the restore`,
    );
  const staging = join(directory, STAGING);
  await emptyDirectory(staging);
  await extract(session, part, staging, [literalPattern(former)]);
  const restored = join(staging, former);
  if ((await stat(restored).catch(ignoreMissing)) === undefined)
    throw new ProgramError(`the backup does not contain ${former}`);
  await restoreOwners(session, restored, layout);
  return { directory, restored, isMountPoint: mounts.includes(directory) };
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

async function swap(session: Session, { directory, restored, isMountPoint }: Staged, isDrill: boolean): Promise<void> {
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
  await runLong(session, ['sync', '-f', directory]);
  // A drill has checked that the directory was empty before the role was applied.
  if (isDrill) await rm(aside, { recursive: true });
  else await rmdir(aside).catch(() => session.warn(`the previous contents of ${directory} are in ${aside}`));
}

async function replaceDirectories(session: Session, part: BackupPart, paths: readonly string[], isDrill: boolean) {
  const { data, home } = session.settings;
  const layout = JSON.parse(await readFile(session, part, LAYOUT_FILE)) as Layout;
  const [stored, declared] = [Object.keys(layout.directories), paths].map((list) => list.toSorted().join(', '));
  if (stored !== declared)
    throw new ProgramError(
      `the backup has ${stored}, but the role declares ${declared}: restore it with the former \`paths\``,
    );
  if (isDrill) await session.files.write(`${home}/drilled`, paths.map((path) => `${path}\n`).join(''));
  try {
    const staged: Staged[] = [];
    for (const [path, former] of Object.entries(layout.directories)) {
      await mkdir(path, { recursive: true });
      staged.push(await stage(session, part, layout, await realpath(path), former));
    }
    for (const { unit } of data) await runLong(session, ['systemctl', 'stop', '--', unit]);
    for (const directory of staged) await swap(session, directory, isDrill);
  } finally {
    for (const path of paths) await rm(join(path, STAGING), { recursive: true, force: true });
  }
  for (const { guard } of data) await runLong(session, [guard, 'reset']);
  for (const { unit } of data) await runLong(session, ['systemctl', 'start', '--', unit]);
}

/** Restores a role that has no `restore` recipe of its own. */
export async function putBack(session: Session, part: BackupPart, isDrill: boolean): Promise<void> {
  const { load, paths } = session.settings.source;
  if (load === undefined) return replaceDirectories(session, part, paths as readonly string[], isDrill);
  // A damaged dump must fail before `load` has replaced anything.
  await pipeFile(session, part, '', ['wc', '-c']);
  await pipeFile(session, part, '', load);
}

/** Compares the restored data with the backup's counts. */
export async function compareCounts(session: Session, part: BackupPart): Promise<void> {
  const describer = describerOf(session);
  if (!describer?.hasCount) {
    session.warn("the role's `data` has no `count`, so the service was not asked for its data");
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
