import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lockData } from '../disk/data-lock.ts';
import { openSqlite } from '../sqlite/engine.ts';
import { commit } from './commit.ts';
import type { Database } from './database.ts';
import type { Reader } from './reader.ts';
import { defineWrite } from './write.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'rolecall-store-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const count = async (database: Database) =>
  (await database.get<{ n: number }>('SELECT count(*) AS n FROM blob_grant'))?.n;
const grant = (database: Reader, host: string) =>
  database.run('INSERT INTO blob_grant (host, hash, at) VALUES (?, ?, 0)', host, 'x');

test('rolls back only the commit that throws', async () => {
  const database = await openSqlite(join(directory, 'store.db'));
  const fail = defineWrite(() => Promise.reject(new Error('no')));
  const outcomes = await Promise.allSettled([
    commit(database, defineWrite(grant)('a')),
    commit(database, defineWrite(grant)('b'), fail()),
  ]);
  expect(outcomes).toMatchObject([{ status: 'fulfilled' }, { reason: { message: 'no' } }]);
  expect(await count(database)).toBe(1);
  await database.close();
});

test('refuses to open a store from a newer release', async () => {
  const file = join(directory, 'store.db');
  const first = await openSqlite(file);
  await grant(first, 'a');
  await first.run("INSERT INTO migration (id, at) VALUES ('from-the-future', 0)");
  await first.close();
  await expect(async () => openSqlite(file)).rejects.toThrow('newer release');
});

test('locking a locked data directory fails after a short wait and names the holder', () => {
  const lock = lockData(directory);
  const started = Date.now();
  expect(() => lockData(directory)).toThrow(`${directory} is in use by another controller (process ${process.pid})`);
  expect(Date.now() - started).toBeLessThan(30_000);
  lock.release();
  lockData(directory).release();
});

test('the lock is released when its process dies, even by SIGKILL', async () => {
  const program = `import { lockData } from '${new URL('../disk/data-lock.ts', import.meta.url).pathname}';
    lockData('${directory}'); console.log('held'); setInterval(() => {}, 1000);`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', program], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { PATH: process.env.PATH },
  });
  await new Promise((resolve) => child.stdout.once('data', resolve));
  try {
    expect(() => lockData(directory)).toThrow(`(process ${child.pid})`);
  } finally {
    child.kill('SIGKILL');
    await new Promise((resolve) => child.once('exit', resolve));
  }
  lockData(directory).release();
});
