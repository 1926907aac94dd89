import { mkdir, readdir, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { messageOf, ProgramError } from '../../program/errors.ts';
import { systemFiles } from '../../program/files.ts';
import { MAX_LISTED, MAX_TEXT_BYTES, type Storage } from './storage.ts';

const codeOf = (error: unknown): string | undefined => (error as NodeJS.ErrnoException).code;

export function ignoreMissing(error: unknown): undefined {
  if (codeOf(error) !== 'ENOENT') throw error;
  return undefined;
}

/** Opens a directory below `root`. It never creates `root`, whose absence usually means that a mount is missing. */
export function directoryStorage(root: string, directory: string): Storage {
  const location = join(root, directory);
  async function access<T>(path: string, work: (file: string) => Promise<T>): Promise<T> {
    try {
      if ((await stat(root).catch(ignoreMissing)) !== undefined) return await work(join(location, path));
    } catch (cause) {
      const isFull = codeOf(cause) === 'ENOSPC' || codeOf(cause) === 'EDQUOT';
      const problem = isFull ? 'is full: add space there' : `cannot be used: ${messageOf(cause)}`;
      throw new ProgramError(`the repository ${root} ${problem}`, { cause });
    }
    throw new ProgramError(`the repository ${root} does not exist: mount it`);
  }
  return {
    location,
    read: (path) =>
      access(path, async (file) => {
        const found = await stat(file).catch(ignoreMissing);
        if (found && (!found.isFile() || found.size > MAX_TEXT_BYTES)) throw new Error(`${file} is not a small file`);
        return systemFiles.read(file);
      }),
    write: (path, content) =>
      access(path, async (file) => {
        await mkdir(dirname(file), { recursive: true });
        // The controller reads the catalog under its own account.
        await systemFiles.write(file, content, { mode: 0o644 });
      }),
    remove: (path) => access(path, systemFiles.remove),
    list: (path) =>
      access(path, async (file) => {
        const names = (await readdir(file).catch(ignoreMissing)) ?? [];
        if (names.length > MAX_LISTED) throw new Error(`${file} has more than ${MAX_LISTED} entries`);
        // Unfinished writes, and the hidden files of network file systems.
        return names.filter((name) => !name.endsWith('.tmp') && !name.startsWith('.'));
      }),
  };
}
