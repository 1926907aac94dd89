import { createHash } from 'node:crypto';
import { type FileHandle, open, rename, rm } from 'node:fs/promises';
import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { paddingOf, TAR_END, tarHeader } from '../tar/header.ts';
import { MANIFEST, type Manifest, membersOf } from './manifest.ts';

/** Returns a stream of a blob's content. */
export type ContentOf = (sha256: Sha256) => AsyncIterable<Uint8Array>;

/** Writes a reproducible tar archive, checking the size and computing the hash of each entry. */
class Archive {
  readonly #file: FileHandle;
  readonly #hash = createHash('sha256');
  readonly #onWritten: (bytes: number) => void;
  #size = 0;

  constructor(file: FileHandle, onWritten: (bytes: number) => void) {
    this.#file = file;
    this.#onWritten = onWritten;
  }

  async add(name: string, size: number, chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<string> {
    await this.#write(tarHeader({ name, size }));
    const hash = createHash('sha256');
    let remaining = size;
    for await (const chunk of chunks) {
      remaining -= chunk.length;
      if (remaining < 0) break;
      hash.update(chunk);
      await this.#write(chunk);
    }
    if (remaining !== 0) throw new ControllerError('wrong_size', `size mismatch for ${name}: expected ${size} bytes`);
    await this.#write(Buffer.alloc(paddingOf(size)));
    return hash.digest('hex');
  }

  async end(): Promise<{ readonly sha256: string; readonly size: number }> {
    await this.#write(TAR_END);
    await this.#file.sync();
    return { sha256: this.#hash.digest('hex'), size: this.#size };
  }

  async #write(bytes: Uint8Array): Promise<void> {
    for (let done = 0; done < bytes.length;) done += (await this.#file.write(bytes, done)).bytesWritten;
    this.#hash.update(bytes);
    this.#size += bytes.length;
    this.#onWritten(this.#size);
  }
}

export interface Written {
  readonly sha256: string;
  readonly size: number;
}

/** Atomically writes an export file with the manifest and every blob that it lists. */
export function writeExport(
  path: string,
  manifest: Manifest,
  contentOf: ContentOf,
  onWritten: (bytes: number) => void,
): Promise<Written> {
  return writeArchive(path, onWritten, async (archive) => {
    const text = Buffer.from(`${JSON.stringify(manifest, null, 1)}\n`);
    await archive.add(MANIFEST, text.length, [text]);
    for (const [sha256, size] of membersOf(manifest)) {
      const actual = await archive.add(`blobs/${sha256}`, size, contentOf(sha256));
      if (actual !== sha256)
        throw new ControllerError('wrong_hash', `checksum mismatch: expected ${sha256}, got ${actual}`);
    }
  });
}

/** Writes an archive to a temporary file and renames it into place. */
export async function writeArchive(
  path: string,
  onWritten: (bytes: number) => void,
  fill: (archive: Pick<Archive, 'add'>) => Promise<void>,
): Promise<Written> {
  const tempPath = `${path}.part`;
  const file = await open(tempPath, 'w', 0o644);
  try {
    const archive = new Archive(file, onWritten);
    await fill(archive);
    const written = await archive.end();
    await rename(tempPath, path);
    return written;
  } catch (error) {
    await rm(tempPath, { force: true });
    throw error;
  } finally {
    await file.close();
  }
}
