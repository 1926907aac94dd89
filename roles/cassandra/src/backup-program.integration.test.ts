import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { CQL, DATA, HELD_MANIFEST, NODETOOL, OUTGOING, SNAPSHOTS } from './paths.ts';
import { BACKUP_PROGRAM } from './program-texts.ts';
import { installAdmin } from './testing/admin.ts';
import { FakeCassandraHost, version } from './testing/fake-host.ts';

/** These tests run the backup script against a fake host in a temporary directory. */
let host: FakeCassandraHost;
beforeEach(() => {
  host = new FakeCassandraHost();
});
afterEach(() => host[Symbol.dispose]());

const run = (...args: readonly string[]) => host.run(BACKUP_PROGRAM, ...args);
const success = { status: 0, stderr: '' };
const table = `app/things-${'1'.repeat(32)}`;
const snapshotOf = (of: string): string => `${DATA}/data/${of}/snapshots/rolecall-backup`;
const names = (tar: string): readonly string[] =>
  spawnSync('tar', ['-tf', host.inside(tar)], { encoding: 'utf8' })
    .stdout.split('\n')
    .filter((name) => !name.endsWith('/') && name !== '');

const IMPORT_STUB = 'import) rm "$5"/* ;;';

/** Schema description: four tab-separated columns per row, with each row terminated by a NUL byte. */
const schema = [
  ['app', 'keyspace', 'app', "CREATE KEYSPACE app WITH replication = {'dc1': '3'};"],
  ['app', 'type', 'kind', 'CREATE TYPE app.kind (\n    name text\n);'],
  [
    'app',
    'table',
    'things',
    'CREATE TABLE app.things (\n    key text PRIMARY KEY,\n    old int\n) WITH ID = 1;\nALTER TABLE app.things DROP old USING TIMESTAMP 7;\nALTER TABLE app.things ADD old text;',
  ],
  ['app', 'index', 'by_old', 'CREATE CUSTOM INDEX by_old ON app.things (old);'],
]
  .map((row) => `${row.join('\t')}\0`)
  .join('');

/** Runs the `hold` task with the schema above. */
function hold(): void {
  host.write('schema', schema);
  host.says(CQL, `--zero) cat ${host.folder}/schema ;;`);
  host.says(NODETOOL, version('4.1.10'), IMPORT_STUB);
  expect(run('hold')).toEqual(success);
}

describe("a member's data", () => {
  beforeEach(() => {
    for (const folder of [table, 'system_auth/roles-2', 'system/local-3', 'system_traces/events-4'])
      host.write(`${snapshotOf(folder)}/nb-1-big-Data.db`, folder);
    host.write(`${snapshotOf(table)}/.by_old/nb-1-big-Data.db`, 'an index');
    host.write(`${DATA}/data/${table}/nb-9-big-Data.db`, 'written since');
    host.write(`${DATA}/data/${table}/snapshots/other/nb-1-big-Data.db`, 'another snapshot');
  });

  test('is snapshotted and packed into one file, with users but without other system tables', () => {
    hold();
    expect(host.told()).toEqual([
      'nodetool clearsnapshot -t rolecall-backup',
      'cassandra-cql --zero',
      'cassandra-cql --consistency ONE',
      'nodetool snapshot -t rolecall-backup',
      'nodetool version',
    ]);
    expect(run('pack', host.inside(OUTGOING))).toEqual(success);
    expect(names(OUTGOING)).toEqual([`${table}/nb-1-big-Data.db`, 'system_auth/roles-2/nb-1-big-Data.db', 'about']);
  });

  test('is described by a manifest with the size and the SSTables of the snapshot', () => {
    hold();
    expect(host.read(HELD_MANIFEST)).toBe(
      'identity an-id\nnote bytes 62\nnote sstables.app.things 1\nnote sstables.system_auth.roles 1\n',
    );
  });

  test('is backed up with a warning if it has triggers', () => {
    hold();
    host.says(CQL, '--consistency*) echo audit ;;');
    expect(run('hold').stderr).toMatch(/^warning: .*triggers.*: audit/);
  });

  test('produces an identical file when packed twice', () => {
    hold();
    const sums = ['once', 'again'].map((name) => {
      expect(run('pack', host.inside(`${SNAPSHOTS}/${name}`))).toEqual(success);
      return spawnSync('sha256sum', [host.inside(`${SNAPSHOTS}/${name}`)], { encoding: 'utf8' }).stdout.slice(0, 64);
    });
    expect(sums[0]).toBe(sums[1]);
  });

  test('is packed in complete parts that never split an SSTable', () => {
    for (const [number, size] of [100, 900, 300, 300, 200].entries()) {
      const sstable = `${snapshotOf(table)}/nb-${number + 2}-big`;
      for (const part of ['Data.db', 'Index.db']) host.write(`${sstable}-${part}`, 'x'.repeat(size));
    }
    hold();
    expect(run('pack', host.inside(OUTGOING))).toEqual(success);
    const whole = names(OUTGOING);
    const parts = [1, 2, 3].map((part) => {
      expect(run('pack', host.inside(OUTGOING), `${part}`, '3')).toEqual(success);
      return names(OUTGOING).filter((name) => name !== 'about');
    });
    expect([...parts.flat(), 'about']).toEqual(whole);
    expect(parts.filter(({ length }) => length > 0).length).toBeGreaterThan(1);
    const sstables = parts.map((part) => new Set(part.map((name) => name.replace(/-[^-]*$/, ''))));
    expect(new Set(sstables.flatMap((set) => [...set])).size).toBe(sstables.reduce((sum, { size }) => sum + size, 0));
  });

  test('is rejected if the archive differs when read back', () => {
    hold();
    host.program(
      '/usr/local/bin/tar',
      `/usr/bin/tar "$@"; case "$3 $5" in -rf\\ --transform*) printf x | dd of="$4" bs=1 seek=520 conv=notrunc status=none ;; esac`,
    );
    expect(run('pack', host.inside(OUTGOING))).toEqual({
      status: 1,
      stderr: expect.stringContaining('does not match the snapshot on db-2'),
    });
    expect(existsSync(host.inside(OUTGOING))).toBe(false);
  });

  test('is not packed if the snapshot was deleted in the meantime', () => {
    hold();
    rmSync(host.inside(snapshotOf(table)), { recursive: true });
    expect(run('pack', host.inside(OUTGOING))).toEqual({ status: 1, stderr: expect.stringContaining('was deleted') });
    expect(existsSync(host.inside(OUTGOING))).toBe(false);
  });

  test('is packed only if its SSTables match their checksums', () => {
    host.write(`${snapshotOf(table)}/nb-1-big-Digest.crc32`, `${crc32(table)}`);
    hold();
    expect(run('pack', host.inside(OUTGOING))).toEqual(success);
    host.write(`${snapshotOf(table)}/nb-1-big-Data.db`, table.toUpperCase());
    expect(run('pack', host.inside(OUTGOING))).toEqual({
      status: 1,
      stderr: expect.stringContaining('nb-1-big-Data.db does not match its checksum'),
    });
  });

  test('is not packed after the snapshot was released', () => {
    hold();
    expect(run('let-go')).toEqual(success);
    expect(run('pack', host.inside(OUTGOING))).toEqual({
      status: 1,
      stderr: expect.stringContaining('The snapshot for this backup no longer exists on db-2'),
    });
    expect(existsSync(host.inside(OUTGOING))).toBe(false);
  });

  test('is imported table by table without leaving files behind', () => {
    hold();
    run('pack', host.inside(OUTGOING));
    expect(run('take-in', host.inside(OUTGOING))).toEqual(success);
    const stagingDir = host.inside(`${DATA}/coming`);
    expect(host.told().slice(5)).toEqual([
      'nodetool disableautocompaction',
      `nodetool import -t app things ${stagingDir}/${table}`,
      `nodetool import -t system_auth roles ${stagingDir}/system_auth/roles-2`,
    ]);
    expect([existsSync(stagingDir), existsSync(host.inside(OUTGOING))]).toEqual([false, false]);
  });

  test('keeps its archive if Cassandra imports only part of it', () => {
    hold();
    run('pack', host.inside(OUTGOING));
    host.says(NODETOOL, 'import) [ "$4" = things ] || rm "$5"/* ;;');
    expect(run('take-in', host.inside(OUTGOING))).toEqual({
      status: 1,
      stderr: expect.stringMatching(/did not load these files into app\.things/),
    });
    expect(existsSync(host.inside(OUTGOING))).toBe(true);
  });
});

test('an empty snapshot is not a backup', () => {
  host.write(`${DATA}/data/${table}/nb-9-big-Data.db`, 'in no snapshot');
  host.says(NODETOOL, version('5.0.9'));
  expect(run('hold')).toEqual({ status: 1, stderr: expect.stringContaining('contains no files') });
});

describe('the schema of a backup', () => {
  const sealed = `${SNAPSHOTS}/sealed.tar`;
  const createSchema = () => {
    host.says(CQL, `--zero) cat >${host.folder}/statements ;;`);
    return run('schema', host.inside(sealed));
  };
  beforeEach(() => {
    installAdmin(host);
    host.write(`${snapshotOf('system_auth/roles-2')}/manifest.json`, '{}');
    hold();
    expect(run('seal', host.inside(sealed), 'a.tar', 'b.tar')).toEqual(success);
  });

  test('is created with idempotent statements, sent one at a time', () => {
    expect(createSchema()).toEqual(success);
    expect(host.read('statements').split('\0')).toEqual([
      "CREATE KEYSPACE IF NOT EXISTS app WITH replication = {'dc1': '3'};",
      'CREATE TYPE IF NOT EXISTS app.kind (\n    name text\n);',
      'CREATE TABLE IF NOT EXISTS app.things (\n    key text PRIMARY KEY,\n    old int\n) WITH ID = 1;',
      'ALTER TABLE app.things DROP IF EXISTS old USING TIMESTAMP 7;',
      'ALTER TABLE app.things ADD IF NOT EXISTS old text;',
      'CREATE CUSTOM INDEX IF NOT EXISTS by_old ON app.things (old);',
      '',
    ]);
    expect(readdirSync(host.inside(SNAPSHOTS)).sort()).toEqual(['held', 'sealed.tar']);
  });

  test('caps the replication factor at --copies', () => {
    host.says(CQL, `--zero) cat >${host.folder}/statements ;;`);
    expect(run('schema', '--copies=1', host.inside(sealed))).toEqual(success);
    expect(host.read('statements')).toContain("app WITH replication = {'dc1': '1'};");
  });
});

test('settle runs cleanup and re-enables compaction', () => {
  expect(run('settle')).toEqual(success);
  expect(host.told()).toEqual(['nodetool cleanup', 'nodetool enableautocompaction']);
});

test('refuses to back up a member whose restore is unfinished', () => {
  expect(host.run(BACKUP_PROGRAM, 'begin-restore').status).toBe(0);
  expect(host.run(BACKUP_PROGRAM, 'hold')).toEqual({
    status: 1,
    stderr: expect.stringContaining('A restore is unfinished on db-2'),
  });
});
