import { createHash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { type FileHandle, open, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { hashOf } from '@rolecall/compiler/hash';
import { type HostName, MAX_BLOB_BYTES, MAX_INLINE_CATALOG_BYTES, type Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { filterAsync } from '../../async-arrays.ts';
import type { BlobGrants, Needs } from '../../contract/hub.ts';
import { recordCatalogArtifacts } from '../../store/artifacts.ts';
import {
  blobRow,
  blobRowSize,
  dropBlobRow,
  grantBlobs,
  isBlobGranted,
  putBlobRow,
  unmarkBlob,
  unusedSince,
} from '../../store/blobs.ts';
import { commit, commitBatched, decideWrites, type StoreWrite } from '../../store/commit.ts';
import type { Database } from '../../store/database.ts';
import type { Reader } from '../../store/reader.ts';
import { DRAFT, syncDirectory, writeDurably } from '../../store/write-file.ts';

/** Larger content stays in a file, because compressing it would block the controller for too long. */
const MAX_ROW_BYTES = 16 * 1024 ** 2;

/**
 * Content-addressed storage. Each blob is a file or a database row, and is written atomically. Storing a blob, or
 * looking it up with `has` or `get`, protects it from garbage collection for at least a day, which gives the caller
 * time to record a reference to it.
 */
export class Blobs implements BlobGrants {
  readonly #loans = new Set<{ readonly hosts: ReadonlySet<HostName>; readonly hash: Sha256 }>();
  readonly #database: Database;
  readonly #dir: string;
  /** The removal in progress. Lookups wait for it, so that they do not find a file that is about to be deleted. */
  #removal: Promise<unknown> | undefined;

  constructor(database: Database, dir: string) {
    this.#database = database;
    this.#dir = dir;
    mkdirSync(dir, { recursive: true, mode: 0o700 });
    for (const name of readdirSync(dir)) if (name.startsWith(DRAFT)) rmSync(join(dir, name));
  }

  async put(content: Uint8Array): Promise<Sha256> {
    const hash = hashOf(content);
    if (!(await this.has(hash))) writeDurably(this.pathOf(hash), content, 0o600);
    return hash;
  }

  async putCatalog(host: HostName, content: Uint8Array, needs: Needs): Promise<Sha256> {
    const [hash, changes] = await this.#catalog(host, content, needs);
    await commit(this.#database, ...changes);
    return hash;
  }

  async putCatalogTogether(host: HostName, content: Uint8Array, needs: Needs): Promise<Sha256> {
    const [hash, changes] = await this.#catalog(host, content, needs);
    await commitBatched(this.#database, ...changes);
    return hash;
  }

  async get(hash: Sha256): Promise<Uint8Array | undefined> {
    await this.#touch(hash);
    // The row is read again because the file may just have been compacted.
    return (await this.row(hash)) ?? (existsSync(this.pathOf(hash)) ? readFileSync(this.pathOf(hash)) : this.row(hash));
  }

  /** Returns a blob that is stored as a database row, or undefined if there is no such row. */
  async row(hash: Sha256): Promise<Uint8Array | undefined> {
    return blobRow(this.#database, hash);
  }

  async small(hash: Sha256): Promise<Uint8Array | undefined> {
    const size = await blobRowSize(this.#database, hash);
    return size !== undefined && size <= MAX_INLINE_CATALOG_BYTES ? await this.row(hash) : undefined;
  }

  async has(hash: Sha256): Promise<boolean> {
    await this.#touch(hash);
    return (await blobRowSize(this.#database, hash)) !== undefined || existsSync(this.pathOf(hash));
  }

  /** Returns a blob's size in bytes. */
  async sizeOf(hash: Sha256): Promise<number> {
    return (await blobRowSize(this.#database, hash)) ?? statSync(this.pathOf(hash)).size;
  }

  pathOf(hash: Sha256): string {
    return join(this.#dir, hash);
  }

  /**
   * Moves a file into the store, atomically and durably. The file must already be verified and synced, and be on the
   * same file system.
   */
  async adopt(hash: Sha256, path: string): Promise<void> {
    await this.#touch(hash);
    renameSync(path, this.pathOf(hash));
    syncDirectory(this.#dir);
  }

  async remove(...hashes: readonly Sha256[]): Promise<void> {
    await this.#removeIf(hashes, async () => true);
  }

  /** Removes the blobs that are still marked as unused, and returns their number. */
  removeUnused(hashes: readonly Sha256[]): Promise<number> {
    return this.#removeIf(hashes, async (reader, hash) => (await unusedSince(reader, hash)) !== undefined);
  }

  async #removeIf(
    hashes: readonly Sha256[],
    isDue: (reader: Reader, hash: Sha256) => Promise<boolean>,
  ): Promise<number> {
    if (hashes.length === 0) return 0;
    let due: readonly Sha256[] = [];
    const dropRows = decideWrites(async (reader) => {
      due = await filterAsync(hashes, (hash) => isDue(reader, hash));
      return due.map((hash) => dropBlobRow(hash));
    });
    const removal = commit(this.#database, dropRows).then(() => {
      for (const hash of due) rmSync(this.pathOf(hash), { force: true });
    });
    this.#removal = removal.catch(() => {});
    await removal;
    return due.length;
  }

  /**
   * Converts a file into a row, compressed against other blobs of the same family. A damaged file is left in place for
   * the next backup to report.
   */
  async compact(hash: Sha256, family: string): Promise<void> {
    const size = statSync(this.pathOf(hash), { throwIfNoEntry: false })?.size;
    if (size === undefined || size > MAX_ROW_BYTES) return;
    const content = readFileSync(this.pathOf(hash));
    if (hashOf(content) !== hash) return;
    await commit(this.#database, putBlobRow(hash, family, content));
    rmSync(this.pathOf(hash));
  }

  async grant(host: HostName, ...hashes: readonly Sha256[]): Promise<void> {
    await commit(this.#database, grantBlobs(host, hashes));
  }

  grantTogether(host: HostName, hash: Sha256): Promise<void> {
    return commitBatched(this.#database, grantBlobs(host, [hash]));
  }

  /** Lets hosts download a blob until the result is disposed. */
  lend(hosts: readonly HostName[], hash: Sha256): Disposable {
    const loan = { hosts: new Set(hosts), hash };
    this.#loans.add(loan);
    return { [Symbol.dispose]: () => void this.#loans.delete(loan) };
  }

  async isGranted(host: HostName, hash: Sha256): Promise<boolean> {
    for (const loan of this.#loans) if (loan.hash === hash && loan.hosts.has(host)) return true;
    return isBlobGranted(this.#database, host, hash);
  }

  /**
   * Stores a stream after verifying that it matches `hash`.
   * @throws ControllerError `wrong_hash` or `too_large`, in which case nothing is stored
   */
  async receive(hash: Sha256, content: AsyncIterable<Uint8Array>, maxBytes = MAX_BLOB_BYTES): Promise<void> {
    const draft = join(this.#dir, `${DRAFT}${randomBytes(8).toString('hex')}`);
    try {
      const file = await open(draft, 'wx', 0o600);
      try {
        await writeChecked(file, hash, content, maxBytes);
      } finally {
        await file.close();
      }
      await this.#touch(hash);
      await rename(draft, this.pathOf(hash));
      syncDirectory(this.#dir);
    } catch (error) {
      await rm(draft, { force: true });
      throw error;
    }
  }

  async #touch(hash: Sha256): Promise<void> {
    if ((await unusedSince(this.#database, hash)) !== undefined) await commit(this.#database, unmarkBlob(hash));
    await this.#removal;
  }

  /** Catalogs are stored as rows. With thousands of hosts, a file and two fsyncs per catalog would take minutes. */
  async #catalog(
    host: HostName,
    content: Uint8Array,
    { granted, named, use = '' }: Needs,
  ): Promise<readonly [Sha256, readonly StoreWrite[]]> {
    const isRow = content.length <= MAX_ROW_BYTES;
    const hash = isRow ? hashOf(content) : await this.put(content);
    const changes: readonly StoreWrite[] = [grantBlobs(host, [hash, ...granted]), recordCatalogArtifacts(hash, named)];
    return [
      hash,
      isRow && !(await this.has(hash)) ? [putBlobRow(hash, `catalog ${use}`, content), ...changes] : changes,
    ];
  }
}

async function writeChecked(
  file: FileHandle,
  expected: Sha256,
  content: AsyncIterable<Uint8Array>,
  maxBytes: number,
): Promise<void> {
  const hash = createHash('sha256');
  let size = 0;
  for await (const chunk of content) {
    size += chunk.length;
    if (size > maxBytes) {
      throw new ControllerError('too_large', `the blob exceeds the limit of ${maxBytes} bytes`);
    }
    hash.update(chunk);
    await file.writeFile(chunk);
  }
  const actual = hash.digest('hex');
  if (actual !== expected)
    throw new ControllerError('wrong_hash', `hash mismatch: expected ${expected}, got ${actual}`);
  await file.sync();
}
