import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { readLocalKeys, readSecretsKey, writeLocalKeys } from '../../auth/secrets/shared-keys.ts';
import { POSITION_FILE } from '../../store/data-directory.ts';
import { lockData } from '../../store/data-lock.ts';
import { openStore } from '../../store/open-store.ts';
import { retire, withSnapshot } from '../../store/postgres/snapshot.ts';
import { syncDirectory } from '../../store/write-file.ts';
import { BlobFiles } from '../blobs/blob-files.ts';
import { type Copied, checkEmptyDatabase, exportDirectory, importDirectory } from './postgres.ts';
import { SNAPSHOT } from './snapshot.ts';

/** The SQLite store is kept under this name after a move to PostgreSQL. */
export const FORMER_STORE = 'store.db.migrated';

/** Moves the data of a stopped controller into an empty PostgreSQL database. */
export async function migrateToPostgres(data: string, url: string): Promise<Copied> {
  const store = join(data, 'store.db');
  if (!existsSync(store)) {
    throw new ControllerError('no_controller', `There is no SQLite store in ${data}`, {
      hint: "Run this on the controller's machine, and specify its data directory with --data.",
    });
  }
  using cleanup = new DisposableStack();
  cleanup.defer(lockData(data).release);
  await checkEmptyDatabase(url);
  // Checks the store's integrity, and updates its schema.
  await (await openStore(data)).close();
  const copied = await importDirectory(data, url);
  for (const suffix of ['', '-wal', '-shm'])
    if (existsSync(`${store}${suffix}`)) renameSync(`${store}${suffix}`, join(data, `${FORMER_STORE}${suffix}`));
  syncDirectory(data);
  return copied;
}

/** Moves the data of a stopped cluster into a directory that has `secrets.key`. It can be repeated after an interruption. */
export async function migrateToSqlite(data: string, url: string): Promise<Copied> {
  readSecretsKey(data);
  using cleanup = new DisposableStack();
  cleanup.defer(lockData(data).release);
  const existing = ['store.db', 'store.db-wal'].map((name) => join(data, name)).find((path) => existsSync(path));
  if (existing !== undefined)
    throw new ControllerError('not_empty', `${existing} already exists`, {
      hint: 'Choose another directory with --data, and copy secrets.key into it.',
    });
  const staging = join(data, SNAPSHOT);
  const removeStaging = (): void => rmSync(staging, { recursive: true, force: true });
  removeStaging();
  mkdirSync(staging, { mode: 0o700 });
  cleanup.defer(removeStaging);
  const copied = await withSnapshot(url, async (snapshot) => {
    await retire(snapshot);
    const exported = await exportDirectory(snapshot, data, staging);
    writeLocalKeys(data, readLocalKeys(staging));
    const [from, to] = [new BlobFiles(join(staging, 'blobs')), new BlobFiles(join(data, 'blobs'))];
    for (const hash of await from.list()) await to.adopt(hash, await from.pathOf(hash));
    return exported;
  });
  renameSync(join(staging, 'store.db'), join(data, 'store.db'));
  rmSync(join(data, POSITION_FILE), { force: true });
  syncDirectory(data);
  return copied;
}
