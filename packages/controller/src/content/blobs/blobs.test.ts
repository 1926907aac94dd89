import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import type { HostName, Sha256 } from '@rolecall/protocol';
import type { Database } from '../../store/core/database.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { Blobs } from './blobs.ts';

let dir: string;
let database: Database;
let blobs: Blobs;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-blobs-'));
  database = await openSqlite(':memory:');
  blobs = new Blobs(database, dir);
});
afterEach(async () => {
  await database.close();
  rmSync(dir, { recursive: true });
});

const content = Buffer.from('a catalog');
const hash = createHash('sha256').update(content).digest('hex') as Sha256;

test('stores content once and returns it by hash', async () => {
  expect([await blobs.put(content), await blobs.put(content)]).toEqual([hash, hash]);
  expect(Buffer.from((await blobs.get(hash)) ?? [])).toEqual(content);
  expect(readdirSync(dir)).toEqual([hash]);
});

test('discards a stream whose hash does not match', async () => {
  await blobs.receive(hash, Readable.from([content]));
  const other = hash.replace(/^./, '0') as Sha256;
  await expect(blobs.receive(other, Readable.from([content]))).rejects.toThrow(
    `hash mismatch: expected ${other}, got ${hash}`,
  );
  expect(readdirSync(dir)).toEqual([hash]);
});

test('deletes partial files left by a crash', () => {
  writeFileSync(join(dir, '.draft-1'), 'half');
  new Blobs(database, dir);
  expect(readdirSync(dir)).toEqual([]);
});

test('grants access to one host only', async () => {
  await blobs.grant('db-1' as HostName, hash);
  await blobs.grant('db-1' as HostName, hash);
  expect(await blobs.isGranted('db-1' as HostName, hash)).toBe(true);
  expect(await blobs.isGranted('db-2' as HostName, hash)).toBe(false);
});
