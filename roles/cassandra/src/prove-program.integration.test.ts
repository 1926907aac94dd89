import { spawnSync } from 'node:child_process';
import { DATA, TOOL_OPTIONS } from './paths.ts';
import { runAdmin, type StartedMember, startMember } from './testing/admin.ts';
import { textRow } from './testing/fake-cassandra.ts';
import type { FakeCassandraHost } from './testing/fake-host.ts';

/** These tests run cassandra-prove with fake SSTables that contain their own dump, and a stubbed cluster. */
let host: FakeCassandraHost;
let member: StartedMember;
beforeEach(async () => {
  member = await startMember();
  host = member.host;
  host.write(TOOL_OPTIONS, '-Xmx128M\n');
  host.write('java/bin/.keep', '');
  host.program('java/bin/java', 'cat "$7"');
});
afterEach(() => member[Symbol.dispose]());

const run = (...args: readonly string[]) => runAdmin(host, ['prove', ...args]);
const ID = '1'.repeat(32);
const LIVE = '"liveness_info":{"tstamp":"t"}';
const DELETED = '"deletion_info":{"marked_deleted":"t","local_delete_time":"t"}';
const row = (more: string, cells = '') => `{"type":"row","position":9,"clustering":["a"],${more}"cells":[${cells}]}`;
const liveRow = row(`${LIVE},`);
const partition = (key: string, rows: readonly string[], more = ''): string =>
  `{"partition":{"key":["${key}"],"position":0${more}},"rows":[${rows.join(',')}]}\n`;

/** Builds an SSTable index: each key, its data offset, and `skipped` bytes that the reader must skip. */
const index = (keys: readonly string[], skipped: number): Buffer =>
  Buffer.concat(
    keys.map((key) => {
      const length = Buffer.from([0, Buffer.byteLength(key)]);
      return Buffer.concat([length, Buffer.from(key), Buffer.from([0x81, 0x02, skipped]), Buffer.alloc(skipped, 0xff)]);
    }),
  );

/** Creates a backup part with one SSTable of app.things, and runs `measure` on it. */
function measure(name: string, partitions: Readonly<Record<string, string>>, skipped = 0) {
  const file = `${DATA}/${name}/app/things-${ID}/nb-1-big`;
  host.write(`${file}-Data.db`, Object.values(partitions).join(''));
  host.write(`${file}-Index.db`, index(Object.keys(partitions), skipped));
  spawnSync('tar', ['-C', host.inside(`${DATA}/${name}`), '-cf', host.inside(`${DATA}/${name}.tar`), 'app']);
  return run('measure', host.inside(`${DATA}/${name}.tar`));
}

/** Stubs the cluster to return these keys, one per row. */
function stubCluster(...keys: readonly string[]): void {
  const table = { keyspace_name: 'app', table_name: 'things' };
  member.cassandra.tables.set('system_schema.columns', [
    textRow({ ...table, kind: 'partition_key', position: '0', column_name: 'key' }),
    textRow({ ...table, kind: 'regular', position: '-1', column_name: 'value' }),
  ]);
  member.cassandra.tables.set(
    'app.things',
    keys.map((key) => textRow({ key })),
  );
}

const success = { status: 0, stdout: '', stderr: '' };
const sample = { a: partition('a', [liveRow, liveRow]), b: partition('b', [liveRow]) };

test('counts the partitions of all former members, read from all replicas', async () => {
  expect(await measure('m-1', sample)).toEqual(success);
  expect(await measure('m-2', { c: partition('c', [liveRow]), a: partition('a', [liveRow]) }, 3)).toEqual(success);
  stubCluster('b', 'a', 'c', 'a', 'later');
  expect(await run('all', 'm-1.tar', 'm-2.tar')).toEqual({
    ...success,
    stdout: '3 partitions with 4 rows in 1 tables, of 2 former members, from all copies\n',
  });
  expect(member.cassandra.queries).toContainEqual({
    statement: 'SELECT "key" FROM "app"."things"',
    consistency: 'ALL',
    pageSize: 5000,
  });
});

test.each<[string, readonly string[], RegExp]>([
  ['a partition', ['a', 'a'], /app\.things: the backup has 1 rows with the key 62, but the cluster has 0/],
  ['one row of a partition', ['a', 'b'], /app\.things: the backup has 2 rows with the key 61, but the cluster has 1/],
  ['everything', [], /2 partitions of the backup were not restored correctly/],
])('fails if %s is missing', async (_, keys, message) => {
  await measure('m-1', sample);
  stubCluster(...keys);
  expect(await run('all', 'm-1.tar')).toEqual({ ...success, status: 1, stderr: expect.stringMatching(message) });
});

test.each<[string, string]>([
  ['all of it', partition('b', [], `,${DELETED}`)],
  ['one of its rows', partition('b', [row(`${DELETED},`)])],
  ['a range of its rows', partition('b', [`{"type":"range_tombstone_bound","start":{"type":"inclusive",${DELETED}}}`])],
  ['the only value of a row without a clustering key', partition('b', [row('', `{"name":"x",${DELETED}}`)])],
])('tolerates a missing partition if any member recorded that %s was deleted', async (_, deleted) => {
  await measure('m-1', sample);
  await measure('m-2', { b: deleted });
  stubCluster('a', 'a');
  expect(await run('all', 'm-1.tar', 'm-2.tar')).toEqual({
    ...success,
    stdout:
      '1 partitions with 2 rows in 1 tables, of 2 former members, from all copies; 1 more were deleted, or have expired\n',
  });
});

test('tolerates a missing row with a TTL, but not one with only a deleted cell', async () => {
  const ttl = row('"liveness_info":{"tstamp":"t","ttl":60,"expires_at":"t","expired":true},');
  await measure('m-1', { a: partition('a', [ttl]), b: partition('b', [row(`${LIVE},`, `{"name":"x",${DELETED}}`)]) });
  stubCluster('a');
  expect((await run('all', 'm-1.tar')).stderr).toMatch(/^app\.things: the backup has 1 rows with the key 62/);
});

test('tolerates a missing row only if it consisted of cells that were dropped with their column', async () => {
  const drop = { keyspace_name: 'app', table_name: 'things', column_name: 'x', dropped_time: `${Date.UTC(2021, 0)}` };
  member.cassandra.tables.set('system_schema.dropped_columns', [textRow(drop)]);
  const cell = (name: string, year: number) => `{"name":"${name}","value":1,"tstamp":"${year}-01-01T00:00:00.000001Z"}`;
  await measure('m-1', {
    a: partition('a', [row('', cell('x', 2020))]),
    b: partition('b', [row('', cell('x', 2022))]),
    c: partition('c', [row('', `${cell('x', 2020)},${cell('y', 2020)}`)]),
    d: partition('d', [row(`${LIVE},`, cell('x', 2020))]),
  });
  stubCluster();
  expect((await run('all', 'm-1.tar')).stderr.match(/(?<=the key )\w+/g)).toEqual(['62', '63', '64']);
});

test('ignores tombstone-like text inside values', async () => {
  const value = JSON.stringify('"deletion_info":{"ttl":1},{"type":"row","cells":[');
  await measure('m-1', { a: partition('a', [row(`${LIVE},`, `{"name":"x","value":${value}}`)]) });
  stubCluster();
  expect((await run('all', 'm-1.tar')).stderr).toContain(
    'the backup has 1 rows with the key 61, but the cluster has 0',
  );
});

test('fails if a part was not measured', async () => {
  await measure('m-1', sample);
  stubCluster('a', 'a', 'b');
  expect((await run('all', 'm-1.tar', 'm-2.tar')).stderr).toBe('the backup of m-2.tar has not been measured\n');
});

test('rejects an index that does not match its data', async () => {
  host.program('java/bin/java', 'head -n 1 "$7"');
  expect(await measure('m-1', sample)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('has more partitions'),
  });
});
