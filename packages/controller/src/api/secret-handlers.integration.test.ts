import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { errorInResponse, LiveController } from '../testing/live-controller.ts';

const BIN = join(import.meta.dirname, '../../bin/controller.js');
const run = promisify(execFile);
/** A two-line value that contains the escape sequence for clearing a terminal. */
const VALUE = 'CANARY-19c4\n\u001b[2J';

let live: LiveController;
beforeAll(async () => {
  live = await LiveController.open();
  await live.call('secrets.set', { name: 'redis/password', value: Buffer.from(VALUE).toString('base64') });
});
afterAll(() => live.close());

const show = ['secrets', 'show', 'redis/password'];
const cliArgs = (args: readonly string[]) => [BIN, '--data', live.data, ...args];
const cli = async (...args: readonly string[]) => {
  const done = run(process.execPath, cliArgs(args), { env: { PATH: process.env.PATH } });
  return done.then(
    ({ stdout }) => [0, stdout],
    (error: { code: number; stderr: string }) => [error.code, error.stderr],
  );
};
/** Runs the CLI in a pseudo-terminal and returns its output. */
const onTerminal = async (...args: readonly string[]): Promise<string> => {
  const command = [process.execPath, ...cliArgs(args)].join(' ');
  return (await run('script', ['-qec', command, '/dev/null'], { env: { PATH: process.env.PATH } })).stdout;
};
const lastAuditEntries = () =>
  live.call<{ operator: string; verb: string; subject: string }[]>('audit.list', { limit: 1 });
const readAllFiles = (dir: string): Buffer =>
  Buffer.concat(
    readdirSync(dir, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => readFileSync(join(entry.parentPath, entry.name))),
  );

test('shows a secret to an admin on a terminal or with --raw, and audits each read', async () => {
  expect(await cli(...show)).toEqual([
    1,
    expect.stringContaining(`controller --data ${live.data} secrets show redis/password --raw`),
  ]);
  expect(await lastAuditEntries()).toMatchObject([{ verb: 'secrets.set' }]);
  expect(await cli(...show, '--raw')).toEqual([0, VALUE]);
  expect(await lastAuditEntries()).toMatchObject([
    { operator: 'admin', verb: 'secrets.show', subject: 'redis/password (version 1)' },
  ]);
  expect(await onTerminal(...show)).toBe('CANARY-19c4\r\n\\x1b[2J\r\n');
  expect(readAllFiles(live.data).includes('CANARY-19c4')).toBe(false);
});

test('reports that a secret is not set', async () => {
  expect(await cli('secrets', 'show', 'nothing', '--raw')).toEqual([
    1,
    expect.stringContaining('the secret nothing is not set'),
  ]);
});

test('write-only mode blocks reads across restarts and restricts backups to the owner', async () => {
  const { token } = await live.call<{ token: string }>('tokens.create', { name: 'anna', access: 'admin', ttlMs: null });
  const backupBy = async (by: string) => live.ask('GET', '/data', { headers: { authorization: `Bearer ${by}` } });
  expect((await backupBy(token)).status).toBe(200);
  expect(await cli('secrets', 'write-only')).toEqual([1, expect.stringContaining('add -y')]);
  expect(await cli('secrets', 'write-only', '-y')).toEqual([0, expect.stringContaining('write-only as of 20')]);
  await live.stop();
  await live.start();
  expect(await cli(...show, '--raw')).toEqual([
    1,
    expect.stringMatching(/write-only since .*\n {2}to replace it with a known value/),
  ]);
  expect(await lastAuditEntries()).toMatchObject([{ verb: 'secrets.show', subject: 'redis/password (refused)' }]);
  const refused = await backupBy(token);
  expect([refused.status, errorInResponse(refused).message]).toEqual([403, expect.stringContaining('write-only')]);
  expect((await backupBy(live.operator)).status).toBe(200);
});
