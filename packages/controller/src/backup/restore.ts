import { existsSync, readdirSync, statSync } from 'node:fs';
import { mkdir, open, rename, rm } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { ControllerError } from '../error.ts';
import { lockData } from '../store/lock.ts';
import { syncFolder } from '../store/write-file.ts';
import type { BackupManifest } from './manifest.ts';
import { readBackup, type TakePart } from './read.ts';
import { type Settled, settleStore } from './settle-store.ts';
import { verifyContents } from './verify.ts';
import { writeAll } from './write-all.ts';

export interface Restored extends Settled {
  readonly manifest: BackupManifest;
}

/**
 * Makes a data folder out of a backup: beside its place, and renamed into it once all of it was read and is on disk.
 * @throws ControllerError `data_in_use`, `not_empty`, and what `readBackup` says
 */
export async function restoreBackup(data: string, name: string, source: AsyncIterable<Uint8Array>): Promise<Restored> {
  const folder = resolve(data);
  checkFree(folder);
  const draft = `${folder}.restoring`;
  await mkdir(dirname(folder), { recursive: true });
  await rm(draft, { recursive: true, force: true });
  try {
    for (const within of ['', 'ca', 'services-ca', 'blobs']) await mkdir(join(draft, within), { mode: 0o700 });
    const manifest = await readBackup(name, source, writeInto(draft));
    verifyContents(name, manifest, draft);
    const settled = settleStore(draft, manifest);
    for (const within of ['ca', 'services-ca', 'blobs', '']) syncFolder(join(draft, within));
    // Somebody may have started a controller there meanwhile.
    checkFree(folder);
    await rename(draft, folder);
    syncFolder(dirname(folder));
    return { manifest, ...settled };
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

function checkFree(folder: string): void {
  const found = statSync(folder, { throwIfNoEntry: false });
  if (found === undefined) return;
  if (!found.isDirectory()) throw taken(`${folder} is a file`);
  if (found.dev !== statSync(dirname(folder)).dev) {
    throw new ControllerError(
      'mount_point',
      `${folder} is the top of a file system, so nothing can be renamed into it`,
      {
        hint: `restore into a folder in it: --data ${join(folder, 'controller')}`,
      },
    );
  }
  if (readdirSync(folder).length === 0) return;
  if (existsSync(join(folder, 'lock.db'))) lockData(folder).release();
  throw taken(`${folder} is not empty`);
}

const taken = (message: string): ControllerError =>
  new ControllerError('not_empty', `${message}: a backup is restored into an empty folder or a new one`, {
    hint: 'give another with --data, or move away what is there',
  });

const writeInto =
  (folder: string): TakePart =>
  async ({ path }, content) => {
    const file = await open(join(folder, path), 'wx', path.endsWith('.crt') ? 0o644 : 0o600);
    try {
      await writeAll(file, join(folder, path), content);
      await file.sync();
    } finally {
      await file.close();
    }
  };
