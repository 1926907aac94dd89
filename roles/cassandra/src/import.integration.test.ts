import { readdirSync } from 'node:fs';
import { CQL, DATA, NODE_SETTINGS, NODETOOL } from './paths.ts';
import { IMPORT_PROGRAM } from './program-texts.ts';
import { FakeCassandraHost } from './testing/fake-host.ts';

test.each([
  ['Cassandra skips a file', 'oa-1-big-Data.db', ':', "storage_compatibility_mode: 'NONE'"],
  ['nodetool fails', 'nb-1-big-Data.db', 'exit 1', 'The import into app.t failed'],
  ['the folder has no SSTables', 'manifest.json', ':', 'contains no SSTables'],
])('an import fails if %s', (_, file, nodetool, message) => {
  using host = new FakeCassandraHost();
  host.write(`moving/${file}`, '');
  host.program(NODETOOL, nodetool);
  expect(host.run(IMPORT_PROGRAM, 'app', 't', host.inside('moving'))).toEqual({
    status: 1,
    stderr: expect.stringContaining(message),
  });
});

describe('on 3.11', () => {
  const TABLE = `${DATA}/data/app/t-1`;
  const LIVE = 'me-1900000001-big-Data.db';
  const IMPORTED = { [LIVE]: 'live', 'loaded-Data.db': 'rows', 'loaded-Index.db': 'index' };
  let host: FakeCassandraHost;
  const contents = (directory: string) =>
    Object.fromEntries(readdirSync(host.inside(directory)).map((name) => [name, host.read(`${directory}/${name}`)]));
  const runImport = () => host.run(IMPORT_PROGRAM, 'app', 't', host.inside('moving'));

  beforeEach(() => {
    host = new FakeCassandraHost();
    host.write(NODE_SETTINGS, `${host.read(NODE_SETTINGS)}lacks=import\n`);
    host.write(`${TABLE}/${LIVE}`, 'live');
    host.write('moving/me-7-big-Data.db', 'rows');
    host.write('moving/me-7-big-Index.db', 'index');
    host.program(CQL, 'cat >/dev/null; echo 1');
    host.program('/usr/local/bin/journalctl', '');
    host.program(
      NODETOOL,
      `cd ${host.inside(TABLE)}; for f in me-*; do [ $f = ${LIVE} ] || mv $f loaded-\${f##*-}; done`,
    );
  });
  afterEach(() => host[Symbol.dispose]());

  test('keeps the files that a restart has loaded from an earlier import', () => {
    expect(runImport()).toEqual({ status: 0, stderr: '' });
    expect([contents(TABLE), contents('moving')]).toEqual([IMPORTED, {}]);
  });

  test('copies files from another file system', () => {
    host.program('/usr/local/bin/ln', 'case $1 in */moving/*) exit 1 ;; esac; exec /bin/ln "$@"');
    expect(runImport()).toEqual({ status: 0, stderr: '' });
    expect(contents(TABLE)).toEqual(IMPORTED);
  });

  test('can be repeated after a kill in the middle of an SSTable', () => {
    host.program('/usr/local/bin/ln', '/bin/ln "$@"; rm "$0"; exec 9<&-; kill -9 $PPID');
    expect(runImport().status).toBeNull();
    expect(runImport()).toEqual({ status: 0, stderr: '' });
    expect(contents(TABLE)).toEqual(IMPORTED);
  });

  test('refuses a second import into the same table', () => {
    const { status, stderr } = host.ran(['flock', host.inside(TABLE), 'sh', '-s'], IMPORT_PROGRAM, [
      'app',
      't',
      host.inside('moving'),
    ]);
    expect([status, stderr]).toEqual([1, expect.stringContaining('Another import into app.t is running')]);
    expect(contents(TABLE)).toEqual({ [LIVE]: 'live' });
  });

  test('fails and keeps the originals if the server skips them', () => {
    host.program(NODETOOL, '');
    expect(runImport().status).toBe(1);
    expect(Object.values(contents('moving'))).toEqual(['rows', 'index']);
  });
});
