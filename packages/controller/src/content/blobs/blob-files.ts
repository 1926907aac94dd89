import { createHash, randomBytes } from 'node:crypto';
import { createReadStream, mkdirSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { open, readdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { StoreWrite } from '../../store/core/commit.ts';
import { DRAFT, syncDirectory } from '../../store/disk/write-file.ts';
import { scanFile } from './scan-file.ts';

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** The blobs that are not single rows. With SQLite, they are the files in one directory. */
export class BlobFiles {
  protected readonly directory: string;

  constructor(directory: string) {
    this.directory = directory;
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    for (const name of readdirSync(directory))
      if (name.startsWith(DRAFT)) rmSync(join(directory, name), { recursive: true });
  }

  /** Returns the size in bytes, or undefined if there is no such blob. */
  sizeOf(hash: Sha256): number | undefined {
    return statSync(join(this.directory, hash), { throwIfNoEntry: false })?.size;
  }

  async pathOf(hash: Sha256): Promise<string> {
    return join(this.directory, hash);
  }

  /** Whether the blob's file exists, but no longer matches its hash. Reads the whole file. */
  async isDamaged(hash: Sha256): Promise<boolean> {
    if (this.sizeOf(hash) === undefined) return false;
    const actual = createHash('sha256');
    for await (const chunk of scanFile(await this.pathOf(hash))) actual.update(chunk);
    return actual.digest('hex') !== hash;
  }

  async list(): Promise<readonly Sha256[]> {
    return (await readdir(this.directory)).flatMap((name) => Sha256.safeParse(name).data ?? []);
  }

  /** Moves a file in, atomically and durably. It must be verified and synced. */
  async adopt(hash: Sha256, path: string): Promise<void> {
    const target = join(this.directory, hash);
    try {
      renameSync(path, target);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EXDEV') throw error;
      await this.withDraft(hash, createReadStream(path), statSync(path).size, (draft) => rename(draft, target));
      await rm(path);
    }
    syncDirectory(this.directory);
  }

  /** Returns the writes to commit before `remove`. */
  removalWrites(_hashes: readonly Sha256[]): readonly StoreWrite[] {
    return [];
  }

  remove(hash: Sha256): void {
    rmSync(join(this.directory, hash), { force: true });
  }

  /**
   * Writes a verified and synced temporary file, and passes it to `adopt`.
   * @throws ControllerError `wrong_hash`, `too_large`
   */
  async withDraft(
    hash: Sha256,
    content: Chunks,
    maxBytes: number,
    adopt: (path: string) => Promise<void>,
  ): Promise<void> {
    const draft = join(this.directory, `${DRAFT}${randomBytes(8).toString('hex')}`);
    try {
      await writeChecked(draft, hash, content, maxBytes);
      await adopt(draft);
    } finally {
      await rm(draft, { force: true });
    }
  }
}

async function writeChecked(path: string, expected: Sha256, content: Chunks, maxBytes: number): Promise<void> {
  await using file = await open(path, 'wx', 0o600);
  const hash = createHash('sha256');
  let size = 0;
  for await (const chunk of content) {
    size += chunk.length;
    if (size > maxBytes) throw new ControllerError('too_large', `the blob exceeds the limit of ${maxBytes} bytes`);
    hash.update(chunk);
    await file.writeFile(chunk);
  }
  const actual = hash.digest('hex');
  if (actual !== expected)
    throw new ControllerError('wrong_hash', `hash mismatch: expected ${expected}, got ${actual}`);
  await file.sync();
}
