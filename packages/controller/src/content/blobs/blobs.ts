import { createHash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { type FileHandle, open, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { hashOf } from '@rolecall/compiler/hash';
import { type HostName, MAX_BLOB_BYTES, MAX_INLINE_CATALOG_BYTES, type Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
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
import { commit, commitBatched, type StoreWrite } from '../../store/commit.ts';
import type { Database } from '../../store/database.ts';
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

  constructor(database: Database, dir: string) {
    this.#database = database;
    this.#dir = dir;
    mkdirSync(dir, { recursive: true, mode: 0o700 });
    for (const name of readdirSync(dir)) if (name.startsWith(DRAFT)) rmSync(join(dir, name));
  }

  put(content: Uint8Array): Sha256 {
    const hash = hashOf(content);
    if (!this.has(hash)) writeDurably(this.pathOf(hash), content, 0o600);
    return hash;
  }

  putCatalog(host: HostName, content: Uint8Array, needs: Needs): Sha256 {
    const [hash, changes] = this.#catalog(host, content, needs);
    commit(this.#database, ...changes);
    return hash;
  }

  async putCatalogTogether(host: HostName, content: Uint8Array, needs: Needs): Promise<Sha256> {
    const [hash, changes] = this.#catalog(host, content, needs);
    await commitBatched(this.#database, ...changes);
    return hash;
  }

  get(hash: Sha256): Uint8Array | undefined {
    this.#touch(hash);
    return this.row(hash) ?? (existsSync(this.pathOf(hash)) ? readFileSync(this.pathOf(hash)) : undefined);
  }

  /** Returns a blob that is stored as a database row, or undefined if there is no such row. */
  row(hash: Sha256): Uint8Array | undefined {
    return blobRow(this.#database, hash);
  }

  small(hash: Sha256): Uint8Array | undefined {
    const size = blobRowSize(this.#database, hash);
    return size !== undefined && size <= MAX_INLINE_CATALOG_BYTES ? this.row(hash) : undefined;
  }

  has(hash: Sha256): boolean {
    this.#touch(hash);
    return blobRowSize(this.#database, hash) !== undefined || existsSync(this.pathOf(hash));
  }

  /** Returns a blob's size in bytes. */
  sizeOf(hash: Sha256): number {
    return blobRowSize(this.#database, hash) ?? statSync(this.pathOf(hash)).size;
  }

  pathOf(hash: Sha256): string {
    return join(this.#dir, hash);
  }

  /**
   * Moves a file into the store, atomically and durably. The file must already be verified and synced, and be on the
   * same file system.
   */
  adopt(hash: Sha256, path: string): void {
    this.#touch(hash);
    renameSync(path, this.pathOf(hash));
    syncDirectory(this.#dir);
  }

  remove(...hashes: readonly Sha256[]): void {
    commit(this.#database, ...hashes.map((hash) => dropBlobRow(hash)));
    for (const hash of hashes) rmSync(this.pathOf(hash), { force: true });
  }

  /**
   * Converts a file into a row, compressed against other blobs of the same family. A damaged file is left in place for
   * the next backup to report.
   */
  compact(hash: Sha256, family: string): void {
    const size = statSync(this.pathOf(hash), { throwIfNoEntry: false })?.size;
    if (size === undefined || size > MAX_ROW_BYTES) return;
    const content = readFileSync(this.pathOf(hash));
    if (hashOf(content) !== hash) return;
    commit(this.#database, putBlobRow(hash, family, content));
    rmSync(this.pathOf(hash));
  }

  grant(host: HostName, ...hashes: readonly Sha256[]): void {
    commit(this.#database, grantBlobs(host, hashes));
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

  isGranted(host: HostName, hash: Sha256): boolean {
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
      this.#touch(hash);
      await rename(draft, this.pathOf(hash));
      syncDirectory(this.#dir);
    } catch (error) {
      await rm(draft, { force: true });
      throw error;
    }
  }

  #touch(hash: Sha256): void {
    if (unusedSince(this.#database, hash) !== undefined) commit(this.#database, unmarkBlob(hash));
  }

  /** Catalogs are stored as rows. With thousands of hosts, a file and two fsyncs per catalog would take minutes. */
  #catalog(
    host: HostName,
    content: Uint8Array,
    { granted, named, use = '' }: Needs,
  ): readonly [Sha256, readonly StoreWrite[]] {
    const isRow = content.length <= MAX_ROW_BYTES;
    const hash = isRow ? hashOf(content) : this.put(content);
    const changes: readonly StoreWrite[] = [grantBlobs(host, [hash, ...granted]), recordCatalogArtifacts(hash, named)];
    return [hash, isRow && !this.has(hash) ? [putBlobRow(hash, `catalog ${use}`, content), ...changes] : changes];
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
