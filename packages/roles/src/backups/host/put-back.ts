import { existsSync } from 'node:fs';
import { mkdir, realpath } from 'node:fs/promises';
import { join } from 'node:path';
import type { BackupPart } from '@rolecall/protocol/backups/record';
import { ProgramError } from '../../program/errors.ts';
import { runLong } from './commands.ts';
import { LAYOUT_FILE, type Layout, mountPoints, STAGING } from './directories.ts';
import { requireSpace } from './free-space.ts';
import { emptyDirectory } from './lock.ts';
import { restoreOwners } from './owners.ts';
import { extract, findPart, readFile } from './read-backup.ts';
import { literalPattern } from './restic.ts';
import type { Session } from './session.ts';
import { type Staged, swap } from './swap.ts';

// Restores the `paths` of a role without a `restore` recipe. A host that has the role gets them `early`, before the role
// is applied, because its service may not start on the present data. A blank host needs the role's accounts and volumes first.

export interface PutBack {
  /** The part is looked up only for a download, so that a repository's outage cannot leave the service stopped after one. */
  readonly id: string;
  readonly member: string;
  /** The recipe's ticket. */
  readonly ticket: string;
  /** `early`, or after the apply, the name of the recipe. */
  readonly phase: string;
}

interface Progress {
  readonly staged?: readonly Staged[];
  readonly isDone?: true;
}

const pathsOf = ({ settings }: Session): readonly string[] => settings.source.paths as readonly string[];
const progressFile = ({ settings }: Session): string => `${settings.home}/put-back.json`;

const readProgress = async (session: Session, { ticket }: PutBack): Promise<Progress> =>
  JSON.parse((await session.files.read(progressFile(session))) ?? '{}')[ticket] ?? {};
const writeProgress = (session: Session, { ticket }: PutBack, progress: Progress): Promise<void> =>
  session.files.write(progressFile(session), JSON.stringify({ [ticket]: progress }));

async function isDue(session: Session, request: PutBack): Promise<boolean> {
  const guards = session.settings.data.map(({ guard }) => guard);
  const hasRole = guards.length > 0 && [...guards, ...pathsOf(session)].every((path) => existsSync(path));
  return (hasRole || request.phase !== 'early') && !(await readProgress(session, request)).isDone;
}

async function readLayout(session: Session, part: BackupPart): Promise<Layout> {
  const layout = JSON.parse(await readFile(session, part, LAYOUT_FILE)) as Layout;
  const [stored, declared] = [Object.keys(layout.directories), pathsOf(session)].map((list) =>
    list.toSorted().join(', '),
  );
  if (stored === declared) return layout;
  throw new ProgramError(
    `the backup has ${stored}, but the role declares ${declared}: restore it with the original \`paths\``,
  );
}

async function stage(session: Session, { id, member, phase }: PutBack): Promise<readonly Staged[]> {
  const part = await findPart(session, id, member);
  const layout = await readLayout(session, part);
  const mounts = await mountPoints(session);
  const staged: Staged[] = [];
  // remove-tools.sh reads these lists.
  const list = `${session.settings.home}/${phase === 'drill' ? 'drilled' : 'staged'}`;
  await session.files.write(list, `${pathsOf(session).join('\n')}\n`);
  for (const path of pathsOf(session)) {
    await mkdir(path, { recursive: true });
    await emptyDirectory(join(path, STAGING));
  }
  await requireSpace(session, pathsOf(session), { bytes: part.bytes ?? 0, hasHardLinks: layout.hasHardLinks ?? true });
  for (const [path, original] of Object.entries(layout.directories)) {
    const directory = await realpath(path);
    const inner = mounts.find((mount) => mount.startsWith(`${directory}/`));
    if (inner !== undefined)
      throw new ProgramError(
        `${inner} is a volume inside ${directory}: unmount it, restore, and then move its restored files onto it`,
      );
    const staging = join(directory, STAGING);
    await extract(session, part, staging, [literalPattern(original)]);
    const restored = join(staging, original);
    if (!existsSync(restored)) throw new ProgramError(`the backup does not contain ${original}`);
    await restoreOwners(session, restored, layout);
    await runLong(session, ['sync', '-f', staging]);
    staged.push({ directory, restored, isMountPoint: mounts.includes(directory) });
  }
  return staged;
}

/** Downloads the backup next to the present data, while the service still runs. */
export async function prepare(session: Session, request: PutBack): Promise<void> {
  if (await isDue(session, request)) await writeProgress(session, request, { staged: await stage(session, request) });
  else await readLayout(session, await findPart(session, request.id, request.member));
}

export async function stopServices(session: Session, request: PutBack): Promise<void> {
  if (!(await isDue(session, request))) return;
  for (const { unit } of session.settings.data) await runLong(session, ['systemctl', 'stop', '--', unit]);
}

export async function putBack(session: Session, request: PutBack): Promise<void> {
  if (!(await isDue(session, request))) return;
  const { staged: prepared } = await readProgress(session, request);
  // An interrupted attempt has used up some of the staged files, so the next one must download them again.
  await writeProgress(session, request, {});
  const staged = prepared?.every(({ restored }) => existsSync(restored)) ? prepared : await stage(session, request);
  // A resumed recipe skips the step that has stopped them.
  await stopServices(session, request);
  for (const directory of staged) await swap(session, directory, request.phase === 'drill');
  for (const { guard } of session.settings.data) await runLong(session, [guard, 'reset']);
  await writeProgress(session, request, { isDone: true });
}

export async function startServices(session: Session): Promise<void> {
  for (const { unit } of session.settings.data) await runLong(session, ['systemctl', 'start', '--', unit]);
}
