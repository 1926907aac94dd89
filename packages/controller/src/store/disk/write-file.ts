import { randomBytes } from 'node:crypto';
import { closeSync, fsyncSync, openSync, renameSync, rmSync, writeSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Name prefix of files that are still being written. Use it to clean up after a crash. */
export const DRAFT = '.draft-';

/**
 * Writes a file atomically: after a power failure, it has either the old or the new content. A failed write removes its
 * temporary file, which could otherwise keep the disk full.
 */
export function writeDurably(path: string, content: string | Uint8Array, mode: number): void {
  const draft = join(dirname(path), `${DRAFT}${randomBytes(8).toString('hex')}`);
  try {
    writeSynced(draft, content, mode);
    renameSync(draft, path);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
  syncDirectory(dirname(path));
}

function writeSynced(path: string, content: string | Uint8Array, mode: number): void {
  const file = openSync(path, 'wx', mode);
  try {
    const bytes = Buffer.from(content);
    for (let written = 0; written < bytes.length;) written += writeSync(file, bytes, written);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

/** Fsyncs a directory to make renames into it durable. */
export function syncDirectory(directory: string): void {
  const handle = openSync(directory, 'r');
  try {
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
}
