import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { readLocalKeys, readSecretsKey, writeLocalKeys } from '../../auth/secrets/shared-keys.ts';
import { POSITION_FILE } from '../../store/disk/data-directory.ts';
import { type DataLock, lockData } from '../../store/disk/data-lock.ts';
import { syncDirectory } from '../../store/disk/write-file.ts';
import { openStore } from '../../store/open-store.ts';
import { HighWaterMark, isBefore } from '../../store/postgres/high-water-mark.ts';
import { retire, withSnapshot } from '../../store/postgres/snapshot.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { BlobFiles } from '../blobs/blob-files.ts';
import { type Copied, checkEmptyDatabase, exportDirectory, importDirectory } from './postgres.ts';
import { settleAfterRestore } from './settle-store.ts';
import { SNAPSHOT } from './snapshot.ts';

/** The SQLite store is kept under this name after a move to PostgreSQL. */
export const FORMER_STORE = 'store.db.migrated';

/** Moves the data of a stopped controller into an empty PostgreSQL database. */
export async function migrateToPostgres(data: string, url: string): Promise<Copied> {
  const store = join(data, 'store.db');
  const former = join(data, FORMER_STORE);
  // No controller has used the copy, so the migration may have been interrupted before its commit.
  const mayRepeat =
    existsSync(former) && existsSync(join(data, POSITION_FILE)) && new HighWaterMark(data).position.timeline === 0;
  if (!existsSync(store) && !mayRepeat) {
    throw new ControllerError('no_controller', `there is no SQLite store in ${data}`, {
      hint: "Run this on the controller's machine, and specify its data directory with --data.",
    });
  }
  using cleanup = new DisposableStack();
  cleanup.defer(lockStopped(data).release);
  await checkEmptyDatabase(url);
  if (!existsSync(store)) moveStore(former, store);
  // Checks the store's integrity, and updates its schema.
  await (await openStore(data)).close();
  return importDirectory(data, url, () => moveStore(store, former));
}

function lockStopped(data: string): DataLock {
  try {
    return lockData(data);
  } catch (cause) {
    if (!(cause instanceof ControllerError)) throw cause;
    throw new ControllerError(cause.code, cause.message, { hint: 'Stop all controllers first.', cause });
  }
}

function moveStore(from: string, to: string): void {
  for (const suffix of ['', '-wal', '-shm'])
    if (existsSync(`${from}${suffix}`)) renameSync(`${from}${suffix}`, `${to}${suffix}`);
  syncDirectory(dirname(to));
}

/** Moves the data of a stopped cluster into a directory that has `secrets.key`. It can be repeated after an interruption. */
export async function migrateToSqlite(data: string, url: string): Promise<Copied> {
  readSecretsKey(data);
  using cleanup = new DisposableStack();
  cleanup.defer(lockStopped(data).release);
  const existing = ['store.db', 'store.db-wal'].map((name) => join(data, name)).find((path) => existsSync(path));
  if (existing !== undefined)
    throw new ControllerError('not_empty', `${existing} already exists`, {
      hint: 'This directory uses SQLite already.',
    });
  const staging = join(data, SNAPSHOT);
  const removeStaging = (): void => rmSync(staging, { recursive: true, force: true });
  removeStaging();
  mkdirSync(staging, { mode: 0o700 });
  cleanup.defer(removeStaging);
  const copied = await withSnapshot(url, async (snapshot) => {
    const lease = await retire(snapshot, `${hostname()}:${resolve(data)}`);
    const exported = await exportDirectory(snapshot, data, staging);
    if (lease.rewound === 1 || isBefore(lease, new HighWaterMark(data).position)) {
      const database = await openSqlite(join(staging, 'store.db'));
      await settleAfterRestore(database, 'a database that had lost commits', Date.now()).finally(() =>
        database.close(),
      );
    }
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
