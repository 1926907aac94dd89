import { createReadStream } from 'node:fs';
import { mkdir, open, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { writeAll } from '../backup/write-all.ts';
import type { Transfer } from './transfer.ts';

export const directoryTransfer = (directory: string): Transfer => ({
  async upload(name, content, { unfinished, record }) {
    const path = join(directory, name);
    const draft = `${path}.tmp`;
    if (unfinished !== undefined && dirname(unfinished.key) === directory) await rm(unfinished.key, { force: true });
    await mkdir(directory, { recursive: true });
    await record({ key: draft, id: '' });
    await using file = await open(draft, 'wx', 0o644);
    try {
      await writeAll(file, path, content);
      await file.sync();
      await rename(draft, path);
      // Not `syncDirectory`, because a network file system would block the event loop.
      await using parent = await open(directory);
      await parent.sync();
      return (await file.stat()).size;
    } finally {
      await rm(draft, { force: true });
    }
  },
  download: (name) => createReadStream(join(directory, name)),
});
