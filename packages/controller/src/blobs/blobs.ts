import { createHash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { type FileHandle, open, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type HostName, MAX_BLOB_BYTES, MAX_GIVEN_BYTES, type Sha256 } from '@rolecall/protocol';
import type { BlobGrants, Needs } from '../contract/hub.ts';
import { ControllerError } from '../error.ts';
import { hashOf } from '../site/bundle/hash.ts';
import { blobRow, blobRowSize, isBlobGranted, unusedSince } from '../store/blobs.ts';
import { type Change, commit, commitTogether } from '../store/commit.ts';
import type { Database } from '../store/database.ts';
import { DRAFT, syncFolder, writeDurably } from '../store/write-file.ts';

/** Larger content stays in a file, because compressing it would block the controller for too long. */
const MAX_ROW_BYTES = 16 * 1024 ** 2;

/**
 * Content by its hash, a file or a row each: whole and right, or not there. Storing a blob or asking for it with `has`
 * or `get` keeps it from being collected for at least a day, which is the caller's time to refer to it.
 */
export class Blobs implements BlobGrants {
  readonly #database: Database;
  readonly #folder: string;

  constructor(database: Database, folder: string) {
    this.#database = database;
    this.#folder = folder;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    for (const name of readdirSync(folder)) if (name.startsWith(DRAFT)) rmSync(join(folder, name));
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
    await commitTogether(this.#database, ...changes);
    return hash;
  }

  get(hash: Sha256): Uint8Array | undefined {
    this.#touch(hash);
    return this.row(hash) ?? (existsSync(this.pathOf(hash)) ? readFileSync(this.pathOf(hash)) : undefined);
  }

  /** The content of one that has no file. */
  row(hash: Sha256): Uint8Array | undefined {
    return blobRow(this.#database, hash);
  }

  small(hash: Sha256): Uint8Array | undefined {
    const size = blobRowSize(this.#database, hash);
    return size !== undefined && size <= MAX_GIVEN_BYTES ? this.row(hash) : undefined;
  }

  has(hash: Sha256): boolean {
    this.#touch(hash);
    return blobRowSize(this.#database, hash) !== undefined || existsSync(this.pathOf(hash));
  }

  /** Bytes. */
  sizeOf(hash: Sha256): number {
    return blobRowSize(this.#database, hash) ?? statSync(this.pathOf(hash)).size;
  }

  pathOf(hash: Sha256): string {
    return join(this.#folder, hash);
  }

  /** Takes a file that was checked and synced, from the same file system: whole at once, and for good. */
  adopt(hash: Sha256, path: string): void {
    this.#touch(hash);
    renameSync(path, this.pathOf(hash));
    syncFolder(this.#folder);
  }

  remove(...hashes: readonly Sha256[]): void {
    commit(this.#database, ...hashes.map((hash) => ['dropBlobRow', hash] as const));
    for (const hash of hashes) rmSync(this.pathOf(hash), { force: true });
  }

  /** Turns a file into a row that is compressed against others of its family. A damaged file is left for a backup to report. */
  compact(hash: Sha256, family: string): void {
    const size = statSync(this.pathOf(hash), { throwIfNoEntry: false })?.size;
    if (size === undefined || size > MAX_ROW_BYTES) return;
    const content = readFileSync(this.pathOf(hash));
    if (hashOf(content) !== hash) return;
    commit(this.#database, ['putBlobRow', hash, family, content]);
    rmSync(this.pathOf(hash));
  }

  grant(host: HostName, ...hashes: readonly Sha256[]): void {
    commit(this.#database, ['grantBlobs', host, hashes]);
  }

  grantTogether(host: HostName, hash: Sha256): Promise<void> {
    return commitTogether(this.#database, ['grantBlobs', host, [hash]]);
  }

  isGranted(host: HostName, hash: Sha256): boolean {
    return isBlobGranted(this.#database, host, hash);
  }

  /**
   * Stores a stream under the hash that it should have.
   * @throws ControllerError `wrong_hash` or `too_large`; nothing is kept then.
   */
  async receive(hash: Sha256, content: AsyncIterable<Uint8Array>, maxBytes = MAX_BLOB_BYTES): Promise<void> {
    const draft = join(this.#folder, `${DRAFT}${randomBytes(8).toString('hex')}`);
    try {
      const file = await open(draft, 'wx', 0o600);
      try {
        await writeChecked(file, hash, content, maxBytes);
      } finally {
        await file.close();
      }
      this.#touch(hash);
      await rename(draft, this.pathOf(hash));
      syncFolder(this.#folder);
    } catch (error) {
      await rm(draft, { force: true });
      throw error;
    }
  }

  #touch(hash: Sha256): void {
    if (unusedSince(this.#database, hash) !== undefined) commit(this.#database, ['unmarkBlob', hash]);
  }

  /** Catalogs go into the store: with thousands of hosts a file and two syncs for each would take minutes. */
  #catalog(
    host: HostName,
    content: Uint8Array,
    { granted, named, use = '' }: Needs,
  ): readonly [Sha256, readonly Change[]] {
    const isRow = content.length <= MAX_ROW_BYTES;
    const hash = isRow ? hashOf(content) : this.put(content);
    const changes: readonly Change[] = [
      ['grantBlobs', host, [hash, ...granted]],
      ['noteNamed', hash, named],
    ];
    return [hash, isRow && !this.has(hash) ? [['putBlobRow', hash, `catalog ${use}`, content], ...changes] : changes];
  }
}

async function writeChecked(
  file: FileHandle,
  wanted: Sha256,
  content: AsyncIterable<Uint8Array>,
  maxBytes: number,
): Promise<void> {
  const hash = createHash('sha256');
  let size = 0;
  for await (const piece of content) {
    size += piece.length;
    if (size > maxBytes) {
      throw new ControllerError('too_large', `a blob has at most ${maxBytes} bytes, and this one has more`);
    }
    hash.update(piece);
    await file.writeFile(piece);
  }
  const got = hash.digest('hex');
  if (got !== wanted) throw new ControllerError('wrong_hash', `the content has the hash ${got}, not ${wanted}`);
  await file.sync();
}
