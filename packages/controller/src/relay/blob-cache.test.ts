import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pino } from 'pino';
import { BlobCache } from './blob-cache.ts';

const SIZE = 100_000;
const hashOf = (letter: string): string => createHash('sha256').update(letter.repeat(SIZE)).digest('hex');
let directory: string;
let cache: BlobCache;
let downloads: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'blob-cache-'));
  cache = new BlobCache(directory, 2 * SIZE, pino({ level: 'silent' }));
  downloads = '';
});
afterEach(() => rmSync(directory, { recursive: true }));

async function read(letter: string, delivered = letter): Promise<string | undefined> {
  const blob = cache.get(hashOf(letter), SIZE, () => {
    downloads += letter;
    return Readable.from([Buffer.alloc(SIZE / 2, delivered), Buffer.alloc(SIZE / 2, delivered)]);
  });
  return blob && text(blob.read(0));
}

test('concurrent readers share one download', async () => {
  expect(await Promise.all([read('a'), read('a')])).toEqual(['a'.repeat(SIZE), 'a'.repeat(SIZE)]);
  expect(downloads).toBe('a');
});

test('evicts the least recently used blob', async () => {
  for (const letter of 'abaca') await read(letter);
  expect(downloads).toBe('abc');
  expect(readdirSync(directory).sort()).toEqual([hashOf('a'), hashOf('c')].sort());
});

test('downloads in progress count towards the limit', async () => {
  const results = await Promise.all([read('a'), read('b'), read('c')]);
  expect(results.map((result) => result?.length)).toEqual([SIZE, SIZE, undefined]);
});

test('content with the wrong hash is neither completed nor kept', async () => {
  await expect(read('a', 'x')).rejects.toThrow('checksum mismatch');
  expect(readdirSync(directory)).toEqual([]);
  expect(await read('a')).toBe('a'.repeat(SIZE));
});

test('a deleted file is downloaded again', async () => {
  await read('a');
  rmSync(join(directory, hashOf('a')));
  expect(await read('a')).toBe('a'.repeat(SIZE));
});
