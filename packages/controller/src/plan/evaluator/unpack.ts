import { existsSync, mkdirSync, realpathSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Archive } from '@rolecall/compiler/archive';
import type { Sha256 } from '@rolecall/protocol';

/**
 * Atomically extracts a bundle's files to `ROOT/SHA`, and returns that directory's real path. Node's permission model
 * does not resolve symbolic links, and macOS has one above its temporary directory.
 */
export function unpack(root: string, hash: Sha256, archive: Archive): string {
  const dir = join(root, hash);
  if (!existsSync(dir)) extract(dir, archive);
  // Pruning deletes directories that have not been used for a day.
  const now = new Date(Date.now());
  utimesSync(dir, now, now);
  return realpathSync(dir);
}

function extract(dir: string, archive: Archive): void {
  const temp = `${dir}.${process.pid}.${Math.random().toString(36).slice(2)}`;
  try {
    for (const [name, content] of Object.entries(archive.files)) {
      const file = join(temp, name);
      mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
      writeFileSync(file, Buffer.from(content, 'base64'), { mode: 0o400 });
    }
    renameSync(temp, dir);
  } catch (cause) {
    rmSync(temp, { recursive: true, force: true });
    if (!existsSync(dir)) throw cause;
  }
}
