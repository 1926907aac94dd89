import { execFile } from 'node:child_process';
import { chmod, lutimes, mkdir, readdir, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { AgentError } from '../src/error.ts';

/**
 * xz level. Measured on two idle cores with Node 24 (109 MB): level 1 takes 7 s and yields 31.9 MB, level 2 10 s and
 * 31.0 MB, level 3 14 s and 30.3 MB, level 6 32 s and 27.3 MB. First-time users wait for this step, so speed wins.
 */
const XZ_LEVEL = 1;

/** Fixed timestamp for every file (1 January 2020 UTC, in seconds), which makes packages reproducible. */
const EPOCH_SECONDS = 1_577_836_800;

/** Package metadata for the control file. */
export interface DebMetadata {
  readonly name: string;
  readonly version: string;
  /** Debian architecture name. */
  readonly architecture: string;
  readonly description: string;
  /** Dependencies in Debian's syntax. */
  readonly depends?: string;
}

/**
 * Packs the contents of `tree` into the Debian package `packed`. `tree/DEBIAN` may already contain maintainer scripts.
 * An `xzLevel` of 0 disables compression.
 */
export async function packDeb(tree: string, packed: string, metadata: DebMetadata, xzLevel = XZ_LEVEL): Promise<void> {
  const control = join(tree, 'DEBIAN');
  await mkdir(control, { recursive: true });
  await writeFile(join(control, 'control'), controlText(metadata));
  await normalize(tree);
  const compression = xzLevel === 0 ? ['-Znone'] : ['-Zxz', `-z${xzLevel}`];
  await runDpkg(['--root-owner-group', ...compression, '--build', tree, packed]);
}

const controlText = ({ name, version, architecture, description, depends }: DebMetadata): string =>
  [
    `Package: ${name}`,
    `Version: ${version}`,
    `Architecture: ${architecture}`,
    ...(depends === undefined ? [] : [`Depends: ${depends}`]),
    'Maintainer: The Rolecall authors <rolecall@localhost>',
    'Section: admin',
    'Priority: optional',
    `Description: ${description}`,
    '',
  ].join('\n');

/** Normalizes timestamps and directory modes so that every machine builds the same package. */
async function normalize(directory: string): Promise<void> {
  for (const entry of await readdir(directory, { withFileTypes: true })) {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) await normalize(path);
    else await lutimes(path, EPOCH_SECONDS, EPOCH_SECONDS);
  }
  await chmod(directory, 0o755);
  await utimes(directory, EPOCH_SECONDS, EPOCH_SECONDS);
}

async function runDpkg(args: readonly string[]): Promise<void> {
  try {
    await promisify(execFile)('dpkg-deb', [...args], {
      env: { ...process.env, SOURCE_DATE_EPOCH: String(EPOCH_SECONDS), LC_ALL: 'C.UTF-8' },
    });
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT')
      throw new AgentError('agent-build', 'Packaging the agent requires dpkg-deb, which is not installed', {
        hint: 'Install the dpkg package, which is included in Debian and Ubuntu. On macOS: brew install dpkg',
        cause,
      });
    // The first line has the cause, such as a full disk. The rest only reports that tar or xz exited.
    const [reason] = (cause as { stderr?: string }).stderr?.trim().split('\n') ?? [];
    throw new AgentError('agent-build', `dpkg-deb failed to build the package: ${reason || cause}`, { cause });
  }
}
