import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { shellScript } from '@rolecall/roles';
import type { Context } from './access.ts';
import program from './archive.program.ts';
import { findMissingFile } from './missing-files.ts';
import { listBackups, verify } from './pgbackrest.ts';
import { configHeader } from './settings.ts';

const root = mkdtempSync(join(tmpdir(), 'rolecall-archive-'));
beforeAll(() => {
  mkdirSync(join(root, 'db'));
  const cluster = createHash('sha256').update('owner').digest('hex');
  writeFileSync(join(root, 'db/cluster.json'), JSON.stringify({ format: 1, cluster, salt: '', keyCheck: '' }));
});
afterAll(() => rmSync(root, { recursive: true }));

/** Every command succeeds, and prints the entry of `output` for its last argument. */
function hostWith({
  id = 'owner',
  cluster = 'db',
  isDrill = false,
  configured = 'here',
  output = {} as Record<string, string>,
}) {
  const commands: string[] = [];
  const context = {
    args: ['pg_wal/segment'],
    settings: { repository: { type: 'directory', path: root }, cluster, location: 'here', stanza: 'db', isDrill },
    files: { read: async () => `${configHeader(configured)}\n` },
    secret: async () => id,
    async run(argv: readonly string[]) {
      commands.push(argv.join(' '));
      return { exitCode: 0, stdout: output[argv.at(-1) ?? ''] ?? '', stderr: '' };
    },
  } as unknown as Context;
  return { context, commands };
}

test('the owner archives its WAL', async () => {
  const { context, commands } = hostWith({});
  await program.actions?.push(context);
  expect(commands).toEqual([expect.stringMatching(/ archive-push pg_wal\/segment$/)]);
});

test.each([
  ['from another cluster', { id: 'other' }, 'does not belong'],
  ['to an empty mount point', { cluster: 'missing' }, 'does not belong'],
  ['in a drill', { isDrill: true }, 'does not belong'],
  ['while pgBackRest is set up for another repository', { configured: 'there' }, 'apply the site'],
])('nothing is archived %s', async (_, given, message) => {
  const { context, commands } = hostWith(given);
  await expect(program.actions?.push(context)).rejects.toThrow(message);
  expect(commands).toEqual([]);
});

test('an unreadable repository is an error, although pgBackRest exits with 0', async () => {
  const info = JSON.stringify([{ backup: [], status: { code: 99, message: 'other' } }]);
  await expect(listBackups(hostWith({ output: { info } }).context)).rejects.toThrow('cannot read here');
});

test.each([
  ['invalid WAL', 'status: error\n  backup: F1, status: valid'],
  ['a backup without its manifest', 'status: ok\n  backup: F1, status: manifest missing'],
])('%s counts as damage', async (_, report) => {
  const info = JSON.stringify([{ backup: [{ label: 'F1' }], status: { code: 0 } }]);
  const { context } = hostWith({ output: { info, verify: `--verbose\n${report}` } });
  await expect(verify(context)).rejects.toThrow('is damaged');
});

test.each([
  ['2.45', 1, /cannot reach http:\/\/store without TLS/],
  ['2.58.0', 0, /^$/],
])('the check for plain HTTP with pgBackRest %s exits with %d', (version, status, message) => {
  const script = `pgbackrest() { echo pgBackRest ${version}; }\n${shellScript(new URL('./check-http.sh', import.meta.url))}`;
  const result = spawnSync('bash', ['-c', script, 'check-http', 'http://store'], { encoding: 'utf8' });
  expect(result).toMatchObject({ status, stderr: expect.stringMatching(message) });
});

test.each([
  ['pg_data/old.zst\n', undefined],
  ['', 'F1/pg_data/old.zst'],
])('if the full backup has the files %j, the missing file is %s', async (listed, missing) => {
  const files = ['pg_data/empty={"size":0}', 'pg_data/new={"size":1}', 'pg_data/old={"reference":"F1","size":1}'];
  const output = {
    'backup/db/I2/backup.manifest': `[backrest]\n\n[target:file]\n${files.join('\n')}\n\n[target:path]\npg_data={}\n`,
    'backup/db/I2': 'pg_data/new.zst\n',
    'backup/db/F1': listed,
  };
  expect(await findMissingFile(hostWith({ output }).context, 'I2')).toBe(missing);
});
