import type { FileHandle } from 'node:fs/promises';
import { type Duplex, pipeline, Readable } from 'node:stream';
import { codeOf, messageOf } from '../error.ts';
import { archiveError } from './archive-error.ts';

/** Bytes per read. This roughly bounds a stream's memory use. */
const CHUNK_BYTES = 256 * 1024;

/** Yields a range of a file in chunks. Stops early at the end of the file. */
export async function* fileChunks(file: FileHandle, from: number, length: number): AsyncGenerator<Uint8Array> {
  for (let at = from; at < from + length;) {
    const { bytesRead, buffer } = await file.read(Buffer.allocUnsafe(Math.min(CHUNK_BYTES, from + length - at)), {
      position: at,
    });
    if (bytesRead === 0) return;
    at += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}

/** Pipes chunks through a decompressor. Rejects the archive if the data is corrupt. */
export async function* decompressChunks(
  chunks: AsyncIterable<Uint8Array>,
  decompressor: Duplex,
): AsyncGenerator<Uint8Array> {
  // Pipeline errors also surface when reading from the decompressor.
  const stream = pipeline(Readable.from(chunks, { objectMode: false }), decompressor, () => {});
  try {
    for await (const chunk of stream) yield chunk as Buffer;
  } catch (cause) {
    if (!/^(Z_|ERR_ZLIB|ZSTD_|ERR_ZSTD)/.test(codeOf(cause) ?? '')) throw cause;
    throw archiveError(`decompression failed: ${messageOf(cause)}`);
  }
}
