import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ResourceError } from '@rolecall/resources/error';
import { codeOf } from '../error.ts';
import { LAYOUT } from '../layout.ts';

/** Holds early downloads for directories that do not exist yet. */
const DIRECTORY = join(LAYOUT.state, 'downloads');
const MAX_AGE_MS = 86_400_000;

const deviceOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.dev ?? deviceOf(dirname(path));

/** Deletes the downloads of runs that never came to unpack them. */
function prune(): void {
  for (const name of existsSync(DIRECTORY) ? readdirSync(DIRECTORY) : []) {
    const modified = statSync(join(DIRECTORY, name), { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (Date.now() - modified > MAX_AGE_MS) rmSync(join(DIRECTORY, name), { force: true });
  }
}

/** Returns the file to download to. An artifact for another disk may be too large for the agent's. */
export function holdingPath(sha256: string, destination: string): string {
  if (deviceOf(destination) !== deviceOf(DIRECTORY))
    throw new ResourceError('no_folder', `${dirname(destination)} does not exist yet.`);
  mkdirSync(DIRECTORY, { recursive: true, mode: 0o700 });
  prune();
  return join(DIRECTORY, sha256);
}

/** Moves an early download, if there is one, to where the installation resumes and verifies it. */
export function claimDownload(sha256: string, path: string): void {
  const held = join(DIRECTORY, sha256);
  try {
    if (existsSync(held)) renameSync(held, path);
  } catch (error) {
    if (codeOf(error) !== 'EXDEV') throw error;
    rmSync(held);
  }
  prune();
}
