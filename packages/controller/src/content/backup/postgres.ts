import { createReadStream, existsSync } from 'node:fs';
import { link, rename } from 'node:fs/promises';
import { join } from 'node:path';
import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { checkKeys, readLocalKeys, readSecretsKey, writeLocalKeys } from '../../auth/secrets/shared-keys.ts';
import { Reader } from '../../store/core/reader.ts';
import { POSITION_FILE } from '../../store/disk/data-directory.ts';
import { writeDurably } from '../../store/disk/write-file.ts';
import { chunkedBlobs, readChunks, writeChunks } from '../../store/postgres/blob-chunks.ts';
import { install, isInstalled, withSession } from '../../store/postgres/installation.ts';
import { putKeyFiles, readKeyFiles } from '../../store/postgres/key-files.ts';
import { exportTables, importTables } from '../../store/transfer/postgres-tables.ts';
import { checkDisk, DEFAULT_QUOTA } from '../artifacts/storage-limits.ts';
import { BlobFiles } from '../blobs/blob-files.ts';
import { hashOfStream } from './hash-stream.ts';

/** The number of rows and blobs that were copied and verified. */
export interface Copied {
  readonly rows: number;
  readonly blobs: number;
}

const notEmpty = (): ControllerError =>
  new ControllerError('not_empty', 'the database already contains a Rolecall installation', {
    hint: 'Create an empty database. If you have just copied this data there, that copy is complete.',
  });

export async function checkEmptyDatabase(url: string): Promise<void> {
  if (await withSession(url, isInstalled)) throw notEmpty();
}

/** Copies a data directory into an empty database in one transaction. `detach` must take the SQLite store out of use. */
export async function importDirectory(data: string, url: string, detach: () => void): Promise<Copied> {
  const keys = readLocalKeys(data);
  checkKeys(keys, data);
  const files = new BlobFiles(join(data, 'blobs'));
  const hashes = await files.list();
  let rows = 0;
  const fill = async (postgres: Reader): Promise<void> => {
    await putKeyFiles(postgres.execute, readSecretsKey(data), keys);
    rows = await importTables(postgres, join(data, 'store.db'));
    for (const hash of hashes) {
      await writeChunks((sql, ...values) => postgres.run(sql, ...values), hash, await files.pathOf(hash));
      // Reading verifies the checksum.
      for await (const _ of readChunks(postgres, hash));
    }
    // Before the commit, so that an interruption cannot leave two usable stores.
    writeDurably(join(data, POSITION_FILE), '{"timeline":0,"commits":0}\n', 0o600);
    detach();
  };
  if (!(await withSession(url, (execute) => install(execute, () => fill(new Reader('postgres', execute))))))
    throw notEmpty();

  return { rows, blobs: hashes.length };
}

/** Writes a snapshot into `target`, in the layout of an SQLite data directory. `data` has the key and the cached blobs. */
export async function exportDirectory(
  snapshot: Reader,
  data: string,
  target: string,
  excluded: ReadonlySet<Sha256> = new Set(),
): Promise<Copied> {
  writeLocalKeys(target, await readKeyFiles(snapshot.execute, readSecretsKey(data)));
  writeDurably(join(target, 'secrets.key'), `${readSecretsKey(data)}\n`, 0o600);
  const rows = await exportTables(snapshot, join(target, 'store.db'));
  const files = new BlobFiles(join(target, 'blobs'));
  const blobs = [...(await chunkedBlobs(snapshot))].filter(([hash]) => !excluded.has(hash));
  for (const [hash, size] of blobs) {
    const path = await files.pathOf(hash);
    // A cached copy saves time and space, but it may be missing or damaged.
    await link(join(data, 'blobs', hash), path).catch(() => {});
    if (existsSync(path) && (await hashOfStream(createReadStream(path))) === hash) continue;
    checkDisk(target, size, { quota: DEFAULT_QUOTA });
    await files.withDraft(hash, readChunks(snapshot, hash), size, (draft) => rename(draft, path));
  }
  return { rows, blobs: blobs.length };
}
