import { open, readFile, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Files } from './context.ts';

const isMissing = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'ENOENT';

async function syncParent(path: string): Promise<void> {
  const directory = await open(dirname(path), 'r');
  await directory.sync().finally(() => directory.close());
}

async function create(path: string, content: string, mode: number): Promise<void> {
  // The flag x refuses a link that another user has put in the file's place.
  const file = await open(path, 'wx', mode);
  try {
    await file.chmod(mode);
    await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
}

export const systemFiles: Files = {
  async read(path) {
    try {
      return await readFile(path, 'utf8');
    } catch (error) {
      if (isMissing(error)) return undefined;
      throw error;
    }
  },
  async write(path, content, { mode = 0o600 } = {}) {
    const temporary = `${path}.${crypto.randomUUID().slice(0, 8)}.tmp`;
    try {
      await create(temporary, content, mode);
      await rename(temporary, path);
    } finally {
      await rm(temporary, { force: true });
    }
    await syncParent(path);
  },
  async remove(path) {
    try {
      await rm(path);
      await syncParent(path);
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
  },
};
