import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LiveController } from '../../../controller/src/testing/live-controller.ts';

const BIN = join(import.meta.dirname, '../../../controller/bin/controller.js');

let dir: string;
/** Data directory of a stopped controller. */
let data: string;
beforeAll(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-data-'));
  data = join(dir, 'data');
  await (await LiveController.open({ data })).close();
  writeFileSync(join(dir, 'passphrase'), 'a word\n');
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** Runs `controller data …` in the test directory. */
function cli(args: readonly string[], input?: Uint8Array) {
  const options = { cwd: dir, env: { PATH: process.env.PATH }, ...(input === undefined ? {} : { input }) };
  const { status, stdout, stderr } = spawnSync(process.execPath, [BIN, 'data', ...args], options);
  return { status, stdout, text: stdout.toString('latin1'), stderr: stderr.toString('utf8') };
}

test('backs up a stopped controller to an owner-only file and summarizes its contents', () => {
  const backup = cli(['backup', 'one', '--data', 'data', '--passphrase-file', 'passphrase']);
  expect(backup).toMatchObject({
    status: 0,
    stderr: '',
    text: expect.stringMatching(/^one: \S+ KiB, verified; store /),
  });
  expect(statSync(join(dir, 'one')).mode & 0o777).toBe(0o600);
  expect(cli(['check', 'one', '--passphrase-file', 'passphrase']).text).toMatch(/^one is intact: /);
  expect(cli(['check', 'one']).stderr).toContain('--passphrase-file, or --identity with');
  expect(readdirSync(data)).not.toContain('snapshot');
});

test('backs up and restores through a pipe, and prints the next steps', () => {
  const backup = cli(['backup', '-', '--data', 'data']);
  expect(backup.stderr).toContain('the backup is not encrypted: anyone who can read it gets every secret');
  const restored = cli(['restore', '-', '--data', 'new'], backup.stdout);
  expect(restored).toMatchObject({ status: 0, text: expect.stringContaining('\n  controller --data new serve\n') });
  expect(readFileSync(join(dir, 'new/operator.token'))).toEqual(readFileSync(join(data, 'operator.token')));
  expect(cli(['restore', '-', '--data', 'new'], backup.stdout)).toMatchObject({
    status: expect.any(Number),
    stderr: expect.stringMatching(/new is not empty: .*\n {2}choose another directory with --data/),
  });
});

test('keeps the previous backup if a new one fails', () => {
  writeFileSync(join(dir, 'kept'), 'the one before');
  const failed = cli(['backup', 'kept', '--data', 'nowhere']);
  expect([failed.status === 0, failed.stderr]).toEqual([
    false,
    expect.stringContaining('no controller data in nowhere'),
  ]);
  expect(readFileSync(join(dir, 'kept'), 'utf8')).toBe('the one before');
  expect(readdirSync(dir).filter((name) => name.startsWith('kept'))).toEqual(['kept']);
});

test('deletes temporary files only if they are abandoned', () => {
  const concurrent = ['shared.0123456789abcdef.part', 'shared.part'];
  const old = ['shared.aaaaaaaaaaaaaaaa.part', 'shared.unrelated.part'];
  for (const name of [...concurrent, ...old]) writeFileSync(join(dir, name), '');
  for (const name of old) utimesSync(join(dir, name), 0, 0);
  expect(cli(['backup', 'shared', '--data', 'data']).status).toBe(0);
  expect(readdirSync(dir).filter((name) => name.startsWith('shared.'))).toEqual([...concurrent, old[1]]);
});
