import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HostId, HostName } from '@rolecall/protocol';
import { commit } from '../core/commit.ts';
import type { Database } from '../core/database.ts';
import { defineWrite } from '../core/write.ts';
import type { FactChange } from '../fact-values/difference.ts';
import { enrolHost } from '../hosts/hosts.ts';
import { openSqlite } from '../sqlite/engine.ts';
import { changesOf, dropOldChanges, historyCompleteSince, recordFactChanges } from './fact-history.ts';
import type { Bounds } from './fact-retention.ts';

let database: Database;
const [a, b] = ['a', 'b'] as [HostName, HostName];
beforeEach(async () => {
  database = await openSqlite(':memory:');
  for (const name of [a, b])
    await commit(
      database,
      enrolHost(name, {}, { id: name as string as HostId, serial: name, notAfter: 0, sealingKey: '' }),
    );
});
afterEach(async () => database.close());

const record = (store: Database, host: HostName, changes: readonly FactChange[], bounds?: Bounds) =>
  commit(store, defineWrite(recordFactChanges)([{ host, changes }], bounds));
const rows = async (table: string) => (await database.get<{ n: number }>(`SELECT count(*) AS n FROM ${table}`))?.n;
const bytes = async () => (await database.get<{ bytes: number }>('SELECT bytes FROM fact_history'))?.bytes;
const upgrade = Array.from({ length: 50 }, (_, i) => ({ path: `package.p${i}`, before: '1', after: '2' }));

test('the same change on many hosts is stored once', async () => {
  await record(database, a, upgrade);
  const bytesForOneHost = (await bytes()) ?? 0;
  await record(database, b, upgrade);
  expect([await rows('fact_change'), await rows('fact_difference'), await rows('host_difference')]).toEqual([50, 1, 2]);
  expect(((await bytes()) ?? 0) - bytesForOneHost).toBeLessThan(100);
  expect(await changesOf(database, b, { after: 0 })).toHaveLength(50);
});

test('round-trips values and distinguishes undefined from null', async () => {
  const changes = [
    { path: 'a', before: null, after: 'x' },
    { path: 'b', after: [1, { c: false }] },
    { path: 'c', stood: 0, before: '1', stands: 2, after: '"' },
    { path: 'd' },
  ];
  await record(database, a, changes);
  expect((await changesOf(database, a, { after: 0 })).map(({ at: _, together: __, ...change }) => change)).toEqual(
    changes,
  );
});

test('evicts the oldest changes when over the size limit and tracks where the history is complete', async () => {
  const bounds = { keepMs: 1e9, maxBytes: 2_000, maxHostBytes: 1e9 };
  for (let i = 0; i < 100; i++) await record(database, a, [{ path: 'n', before: i, after: i + 1 }], bounds);
  expect(await bytes()).toBeLessThanOrEqual(2_000);
  const [newest, ...others] = await changesOf(database, a, { after: 0 });
  expect(newest).toMatchObject({ before: 99, after: 100 });
  expect(others.length).toBeGreaterThan(3);
  expect(await rows('fact_difference')).toBe(others.length + 1);
  expect(await historyCompleteSince(database, a)).toBeGreaterThan(0);
});

test('a host whose facts keep changing evicts only its own history', async () => {
  const bounds = { keepMs: 1e9, maxBytes: 1e9, maxHostBytes: 2_000 };
  await record(database, b, upgrade);
  for (let i = 0; i < 100; i++) await record(database, a, [{ path: 'n', before: i, after: i + 1 }], bounds);
  expect((await changesOf(database, a, { after: 0 })).length).toBeLessThan(12);
  expect((await changesOf(database, a, { after: 0 }))[0]).toMatchObject({ after: 100 });
  expect(await changesOf(database, b, { after: 0 })).toHaveLength(50);
  expect([(await historyCompleteSince(database, a)) > 0, await historyCompleteSince(database, b)]).toEqual([true, 0]);
});

test('returns only the changes within a time range', async () => {
  for (const at of [100, 200, 300]) {
    await record(database, a, [{ path: 'n', before: at - 100, after: at }], {
      keepMs: 1e15,
      maxBytes: 1e9,
      maxHostBytes: 1e9,
    });
    await database.run('UPDATE host_difference SET at = ? WHERE at > 1000', at);
  }
  expect(await changesOf(database, a, { after: 100, until: 200 })).toEqual([expect.objectContaining({ after: 200 })]);
});

test('deletes expired changes, and a shared diff once its last host is gone', async () => {
  await record(database, a, upgrade);
  await record(database, b, upgrade);
  const week = 7 * 86_400_000;
  await database.run('UPDATE host_difference SET at = at - ? WHERE host = ?', week, a);
  await commit(database, dropOldChanges({ keepMs: week / 7, maxBytes: 1e9, maxHostBytes: 1e9 }));
  expect([await rows('host_difference'), await rows('fact_change')]).toEqual([1, 50]);
  await database.run('UPDATE host_difference SET at = at - ?', week);
  await commit(database, dropOldChanges({ keepMs: week / 7, maxBytes: 1e9, maxHostBytes: 1e9 }));
  expect([await rows('host_difference'), await rows('fact_change'), await bytes()]).toEqual([0, 0, 0]);
});

test('starts the history at migration time in a store from an earlier release', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'rolecall-history-'));
  try {
    const file = join(directory, 'store.db');
    const legacy = await openSqlite(file);
    await commit(legacy, enrolHost(a, {}, { id: 'a' as HostId, serial: 'a', notAfter: 0, sealingKey: '' }));
    await legacy.run('DROP TABLE fact_history');
    await legacy.run('DROP TABLE host_history');
    await legacy.run('DROP TABLE host_difference');
    await legacy.run('DROP TABLE fact_change');
    await legacy.run('DROP TABLE fact_difference');
    await legacy.run("DELETE FROM migration WHERE id LIKE 'fact-history-%'");
    await legacy.close();
    const before = Date.now();
    const opened = await openSqlite(file);
    expect(await historyCompleteSince(opened, a)).toBeGreaterThanOrEqual(before);
    expect(await historyCompleteSince(opened, a)).toBeLessThanOrEqual(Date.now());
    await record(opened, a, upgrade);
    expect(await changesOf(opened, a, { after: 0 })).toHaveLength(50);
    await opened.close();
  } finally {
    rmSync(directory, { recursive: true });
  }
});

test('keeps history written with the first schema and counts it toward its host', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'rolecall-history-'));
  try {
    const file = join(directory, 'store.db');
    const legacy = await openSqlite(file);
    await commit(legacy, enrolHost(a, {}, { id: 'a' as HostId, serial: 'a', notAfter: 0, sealingKey: '' }));
    await record(legacy, a, upgrade);
    await legacy.run('DROP TABLE host_history');
    await legacy.run('ALTER TABLE host_difference DROP COLUMN bytes');
    await legacy.run("DELETE FROM migration WHERE id = 'fact-history-2'");
    await legacy.close();
    const opened = await openSqlite(file);
    expect(await changesOf(opened, a, { after: 0 })).toHaveLength(50);
    expect(await opened.get('SELECT host, whole_since, bytes FROM host_history')).toEqual({
      host: 'a',
      whole_since: 0,
      bytes: 80,
    });
    await opened.close();
  } finally {
    rmSync(directory, { recursive: true });
  }
});
