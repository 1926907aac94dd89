import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { PROGRAM_TEXT } from '../program.ts';

/** Checks copies of a repository that has one backup from before an upgrade to PostgreSQL 17, and one from after it. */
const [OLD, NEW] = ['20200101-000000F', '20200201-000000F'];
const FIRST = '0000000100000000000000FE';
const SEGMENTS = [FIRST, '0000000100000000000000FF', '000000020000000100000000', '000000020000000100000001'];
const ARCHIVED_AT = new Date('2020-02-02');

const root = mkdtempSync(join(tmpdir(), 'rolecall-check-restore-'));
afterAll(() => rmSync(root, { recursive: true }));

function backupInfo(bytes: number): string {
  const backup = (id: number, day: string) =>
    JSON.stringify({
      'backup-archive-start': FIRST,
      'backup-archive-stop': FIRST,
      'backup-info-size': bytes,
      'backup-timestamp-stop': Date.parse(day) / 1000,
      'db-id': id,
    });
  return `[backrest]

[backup:current]
${OLD}=${backup(1, '2020-01-01')}
${NEW}=${backup(2, '2020-02-01')}

[db]
db-id=2

[db:history]
1={"db-system-id":1,"db-version":"15"}
2={"db-system-id":2,"db-version":"17"}
`;
}

function check({ target = '', missing = -1, bytes = 1000, unarchived = 'keep' }) {
  const directory = mkdtempSync(join(root, 'copy-'));
  const write = (name: string, content = '') => {
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
    utimesSync(path, ARCHIVED_AT, ARCHIVED_AT);
  };
  write('rolecall/sample/last-commit', '2020-02-01T18:00:00Z');
  write('backup/sample/backup.info', backupInfo(bytes));
  write(`backup/sample/${NEW}/backup.manifest`);
  for (const name of SEGMENTS.filter((_, index) => index !== missing))
    write(`archive/sample/17-2/${name.slice(0, 16)}/${name}-0.zst`);
  const copy = join(directory, 'copy.tar');
  execFileSync('tar', ['-cf', copy, '-C', directory, 'backup', 'archive', 'rolecall']);
  const server = ['sample', '17', 'sample', '5432', join(directory, 'data')];
  const task = ['check-restore', target, copy, directory, unarchived];
  const { status, stderr } = spawnSync('bash', ['-c', PROGRAM_TEXT, 'postgresql', ...server, ...task], {
    encoding: 'utf8',
  });
  return { status, stderr };
}

test.each([
  ['the end of an archive that spans timelines', {}],
  ['a time within the archive', { target: '2020-02-01 12:00:00+00' }],
  ['a backup whose later WAL has expired', { target: NEW, missing: 1 }],
  ['a gap that the operator accepts', { missing: 2, unarchived: 'discard' }],
])('allows %s', (_, given) => {
  expect(check(given)).toEqual({ status: 0, stderr: '' });
});

test.each([
  ['a time before the upgrade', { target: '2020-01-15 00:00:00+00' }, 'is from PostgreSQL 15'],
  ['a backup from before the upgrade', { target: OLD }, 'is from PostgreSQL 15'],
  ['a time before the first backup', { target: '2019-01-01 00:00:00+00' }, `The backups are: ${OLD} ${NEW}`],
  ['a time after the last commit', { target: '2020-02-01 20:00:00+00' }, 'ends at 2020-02-01T18:00:00Z'],
  ['a backup without its own WAL', { missing: 0, unarchived: 'discard' }, 'lacks the WAL'],
  ['a gap before the numbers wrap', { missing: 1 }, `gap after the segment ${FIRST}`],
  ['a gap after the numbers wrap', { missing: 2 }, `gap after the segment ${SEGMENTS[1]}`],
  ['a backup that is larger than the disk', { bytes: 2 ** 52 }, 'MiB free'],
])('refuses %s', (_, given, message) => {
  expect(check(given)).toEqual({ status: 1, stderr: expect.stringContaining(message) });
});
