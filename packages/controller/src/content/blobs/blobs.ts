import { readFileSync } from 'node:fs';
import { hashOf } from '@rolecall/compiler/hash';
import { type HostName, MAX_BLOB_BYTES, MAX_INLINE_CATALOG_BYTES, type Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { filterAsync } from '../../async-arrays.ts';
import type { BlobGrants, Needs } from '../../contract/hub.ts';
import { recordCatalogArtifacts } from '../../store/content/artifacts.ts';
import {
  blobRow,
  blobRowSize,
  dropBlobRow,
  grantBlobs,
  isBlobGranted,
  putBlobRow,
  unmarkBlob,
  unusedSince,
} from '../../store/content/blobs.ts';
import { commit, commitBatched, decideWrites, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import type { Reader } from '../../store/core/reader.ts';
import { BlobFiles } from './blob-files.ts';
import { SharedBlobFiles } from './shared-blob-files.ts';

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
  readonly files: BlobFiles;
  /** The removal in progress. Lookups wait for it, so that they do not find a file that is about to be deleted. */
  #removal: Promise<unknown> | undefined;

  constructor(database: Database, dir: string, files = new BlobFiles(dir)) {
    this.#database = database;
    this.files = files;
  }

  static async open(database: Database, dir: string): Promise<Blobs> {
    return new Blobs(
      database,
      dir,
      database.dialect === 'postgres' ? await SharedBlobFiles.open(database, dir) : undefined,
    );
  }

  async put(content: Uint8Array): Promise<Sha256> {
    const hash = hashOf(content);
    if (!(await this.has(hash)))
      await this.files.withDraft(hash, [content], content.length, (draft) => this.adopt(hash, draft));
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
    return (await this.row(hash)) ?? (await this.#readFile(hash)) ?? this.row(hash);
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
    return (await this.#findSize(hash)) !== undefined;
  }

  /** Returns a blob's size in bytes. */
  async sizeOf(hash: Sha256): Promise<number> {
    const size = await this.#findSize(hash);
    if (size === undefined) throw new ControllerError('not_found', `blob ${hash} is missing`);
    return size;
  }

  pathOf(hash: Sha256): Promise<string> {
    return this.files.pathOf(hash);
  }

  /**
   * Moves a file into the store, atomically and durably. The file must already be verified and synced, and be on the
   * same file system.
   */
  async adopt(hash: Sha256, path: string): Promise<void> {
    await this.#touch(hash);
    await this.files.adopt(hash, path);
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
      return [...due.map((hash) => dropBlobRow(hash)), ...this.files.removalWrites(due)];
    });
    const removal = commit(this.#database, dropRows).then(() => {
      for (const hash of due) this.files.remove(hash);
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
    if ((this.files.sizeOf(hash) ?? 0) > MAX_ROW_BYTES) return;
    const content = await this.#readFile(hash);
    if (content === undefined || hashOf(content) !== hash) return;
    await commit(this.#database, putBlobRow(hash, family, content), ...this.files.removalWrites([hash]));
    this.files.remove(hash);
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
    await this.files.withDraft(hash, content, maxBytes, (draft) => this.adopt(hash, draft));
  }

  /** Checks for the file first, because compaction adds the row before it removes the file. */
  async #findSize(hash: Sha256): Promise<number | undefined> {
    return this.files.sizeOf(hash) ?? blobRowSize(this.#database, hash);
  }

  async #readFile(hash: Sha256): Promise<Uint8Array | undefined> {
    const path = await this.pathOf(hash);
    return this.files.sizeOf(hash) === undefined ? undefined : readFileSync(path);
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
