import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HostId, HostName } from '@rolecall/protocol';
import { Database } from './database.ts';
import { changesOf, dropOldChanges, historyCompleteSince, recordFactChanges } from './fact-history.ts';
import { enrolHost } from './hosts.ts';

let database: Database;
const [a, b] = ['a', 'b'] as [HostName, HostName];
beforeEach(() => {
  database = new Database(':memory:');
  for (const name of [a, b])
    enrolHost(name, {}, { id: name as string as HostId, serial: name, notAfter: 0, sealingKey: '' }).applyTo(database);
});
afterEach(() => database.close());

const rows = (table: string) => database.get<{ n: number }>(`SELECT count(*) AS n FROM ${table}`)?.n;
const bytes = () => database.get<{ bytes: number }>('SELECT bytes FROM fact_history')?.bytes;
const upgrade = Array.from({ length: 50 }, (_, i) => ({ path: `package.p${i}`, before: '1', after: '2' }));

test('the same change on many hosts is stored once', () => {
  recordFactChanges(database, a, upgrade);
  const bytesForOneHost = bytes() ?? 0;
  recordFactChanges(database, b, upgrade);
  expect([rows('fact_change'), rows('fact_difference'), rows('host_difference')]).toEqual([50, 1, 2]);
  expect((bytes() ?? 0) - bytesForOneHost).toBeLessThan(100);
  expect(changesOf(database, b, { after: 0 })).toHaveLength(50);
});

test('round-trips values and distinguishes undefined from null', () => {
  const changes = [
    { path: 'a', before: null, after: 'x' },
    { path: 'b', after: [1, { c: false }] },
    { path: 'c', stood: 0, before: '1', stands: 2, after: '"' },
    { path: 'd' },
  ];
  recordFactChanges(database, a, changes);
  expect(changesOf(database, a, { after: 0 }).map(({ at: _, together: __, ...change }) => change)).toEqual(changes);
});

test('evicts the oldest changes when over the size limit and tracks where the history is complete', () => {
  const bounds = { keepMs: 1e9, maxBytes: 2_000, maxHostBytes: 1e9 };
  for (let i = 0; i < 100; i++) recordFactChanges(database, a, [{ path: 'n', before: i, after: i + 1 }], bounds);
  expect(bytes()).toBeLessThanOrEqual(2_000);
  const [newest, ...others] = changesOf(database, a, { after: 0 });
  expect(newest).toMatchObject({ before: 99, after: 100 });
  expect(others.length).toBeGreaterThan(3);
  expect(rows('fact_difference')).toBe(others.length + 1);
  expect(historyCompleteSince(database, a)).toBeGreaterThan(0);
});

test('a host whose facts keep changing evicts only its own history', () => {
  const bounds = { keepMs: 1e9, maxBytes: 1e9, maxHostBytes: 2_000 };
  recordFactChanges(database, b, upgrade);
  for (let i = 0; i < 100; i++) recordFactChanges(database, a, [{ path: 'n', before: i, after: i + 1 }], bounds);
  expect(changesOf(database, a, { after: 0 }).length).toBeLessThan(12);
  expect(changesOf(database, a, { after: 0 })[0]).toMatchObject({ after: 100 });
  expect(changesOf(database, b, { after: 0 })).toHaveLength(50);
  expect([historyCompleteSince(database, a) > 0, historyCompleteSince(database, b)]).toEqual([true, 0]);
});

test('returns only the changes within a time range', () => {
  for (const at of [100, 200, 300]) {
    recordFactChanges(database, a, [{ path: 'n', before: at - 100, after: at }], {
      keepMs: 1e15,
      maxBytes: 1e9,
      maxHostBytes: 1e9,
    });
    database.run('UPDATE host_difference SET at = ? WHERE at > 1000', at);
  }
  expect(changesOf(database, a, { after: 100, until: 200 })).toEqual([expect.objectContaining({ after: 200 })]);
});

test('deletes expired changes, and a shared diff once its last host is gone', () => {
  recordFactChanges(database, a, upgrade);
  recordFactChanges(database, b, upgrade);
  const week = 7 * 86_400_000;
  database.run('UPDATE host_difference SET at = at - ? WHERE host = ?', week, a);
  dropOldChanges(database, { keepMs: week / 7, maxBytes: 1e9, maxHostBytes: 1e9 });
  expect([rows('host_difference'), rows('fact_change')]).toEqual([1, 50]);
  database.run('UPDATE host_difference SET at = at - ?', week);
  dropOldChanges(database, { keepMs: week / 7, maxBytes: 1e9, maxHostBytes: 1e9 });
  expect([rows('host_difference'), rows('fact_change'), bytes()]).toEqual([0, 0, 0]);
});

test('starts the history at migration time in a store from an earlier release', () => {
  const directory = mkdtempSync(join(tmpdir(), 'rolecall-history-'));
  try {
    const file = join(directory, 'store.db');
    const legacy = new Database(file);
    enrolHost(a, {}, { id: 'a' as HostId, serial: 'a', notAfter: 0, sealingKey: '' }).applyTo(legacy);
    legacy.exec(`
      DROP TABLE fact_history; DROP TABLE host_history; DROP TABLE host_difference; DROP TABLE fact_change; DROP TABLE fact_difference;
      DELETE FROM migration WHERE id LIKE 'fact-history-%';
    `);
    legacy.close();
    const before = Date.now();
    const opened = new Database(file);
    expect(historyCompleteSince(opened, a)).toBeGreaterThanOrEqual(before);
    expect(historyCompleteSince(opened, a)).toBeLessThanOrEqual(Date.now());
    recordFactChanges(opened, a, upgrade);
    expect(changesOf(opened, a, { after: 0 })).toHaveLength(50);
    opened.close();
  } finally {
    rmSync(directory, { recursive: true });
  }
});

test('keeps history written with the first schema and counts it toward its host', () => {
  const directory = mkdtempSync(join(tmpdir(), 'rolecall-history-'));
  try {
    const file = join(directory, 'store.db');
    const legacy = new Database(file);
    enrolHost(a, {}, { id: 'a' as HostId, serial: 'a', notAfter: 0, sealingKey: '' }).applyTo(legacy);
    recordFactChanges(legacy, a, upgrade);
    legacy.exec(`
      DROP TABLE host_history; ALTER TABLE host_difference DROP COLUMN bytes;
      DELETE FROM migration WHERE id = 'fact-history-2';
    `);
    legacy.close();
    const opened = new Database(file);
    expect(changesOf(opened, a, { after: 0 })).toHaveLength(50);
    expect(opened.get('SELECT host, whole_since, bytes FROM host_history')).toEqual({
      host: 'a',
      whole_since: 0,
      bytes: 80,
    });
    opened.close();
  } finally {
    rmSync(directory, { recursive: true });
  }
});
