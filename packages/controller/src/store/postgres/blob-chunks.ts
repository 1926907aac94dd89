import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Reader } from '../core/reader.ts';
import { defineWrite } from '../core/write.ts';

/** Each chunk has its own transaction, so a large upload delays other writes only briefly. */
const CHUNK_BYTES = 1024 ** 2;

/** Runs a statement in a transaction. */
type Run = (sql: string, ...values: unknown[]) => Promise<unknown>;

export const runStatement = defineWrite((transaction, sql: string, ...values: unknown[]) =>
  transaction.run(sql, ...values),
);

/** Returns the size of every chunked blob. */
export async function chunkedBlobs(reader: Reader): Promise<Map<Sha256, number>> {
  const rows = await reader.all<{ hash: Sha256; size: number }>('SELECT hash, size FROM blob_file');
  return new Map(rows.map(({ hash, size }) => [hash, size]));
}

/** Stores a file in chunks, and returns its size. The blob appears with the last statement. */
export async function writeChunks(run: Run, hash: Sha256, path: string): Promise<number> {
  await run('DELETE FROM blob_chunk WHERE hash = ?', hash);
  let size = 0;
  for await (const chunk of createReadStream(path, { highWaterMark: CHUNK_BYTES }) as AsyncIterable<Buffer>) {
    await run('INSERT INTO blob_chunk (hash, start, content) VALUES (?, ?, ?)', hash, size, chunk);
    size += chunk.length;
  }
  await run('INSERT INTO blob_file (hash, size) VALUES (?, ?)', hash, size);
  return size;
}

/** @throws ControllerError `damaged` after the last chunk, if the content does not match the hash */
export async function* readChunks(reader: Reader, hash: Sha256): AsyncGenerator<Uint8Array> {
  const actual = createHash('sha256');
  for (let start = 0; ;) {
    const row = await reader.get<{ content: Buffer }>(
      'SELECT content FROM blob_chunk WHERE hash = ? AND start = ?',
      hash,
      start,
    );
    if (!row?.content.length) break;
    actual.update(row.content);
    start += row.content.length;
    yield row.content;
  }
  if (actual.digest('hex') === hash) return;
  throw new ControllerError('damaged', `blob ${hash} is damaged: its content does not match its checksum`, {
    hint: 'If it is an artifact, add it again. Otherwise, restore a backup.',
  });
}

export async function hasIntactChunks(reader: Reader, hash: Sha256): Promise<boolean> {
  try {
    await finished(Readable.from(readChunks(reader, hash)).resume());
    return true;
  } catch (error) {
    if (error instanceof ControllerError && error.code === 'damaged') return false;
    throw error;
  }
}

export const dropChunks = defineWrite(async (transaction, hashes: readonly Sha256[]): Promise<void> => {
  await transaction.run('DELETE FROM blob_file WHERE hash = ANY(?)', hashes);
  await transaction.run('DELETE FROM blob_chunk WHERE hash = ANY(?)', hashes);
});

/** Deletes the chunks of uploads that a previous leader did not finish. */
export const dropOrphanedChunks = defineWrite((transaction) =>
  transaction.run('DELETE FROM blob_chunk WHERE NOT EXISTS (SELECT FROM blob_file WHERE hash = blob_chunk.hash)'),
);
