import { open } from 'node:fs/promises';

const CHUNK_BYTES = 64 * 1024;

/**
 * Reads a file through a single buffer, so each chunk is only valid until the next is requested. A read stream
 * allocates every chunk, and V8 lets 64 MB of them pile up before it collects any.
 */
export async function* scanFile(path: string, start = 0): AsyncGenerator<Uint8Array> {
  await using file = await open(path);
  const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
  for (let position = start; ;) {
    const { bytesRead } = await file.read({ buffer, position });
    if (bytesRead === 0) return;
    position += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}
