import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type RunningController, startController } from '@rolecall/controller';

const BIN = join(import.meta.dirname, '../../../controller/bin/controller.js');

let dir: string;
let controller: RunningController;
let fingerprint: string;

const cli = (...args: readonly string[]) =>
  new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
    const env = { PATH: process.env.PATH, XDG_CONFIG_HOME: dir };
    execFile(process.execPath, [BIN, ...args], { cwd: dir, env }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stdout, stderr }),
    );
  });
const login = (...args: readonly string[]) =>
  cli('login', controller.url, '--name', 'prod', '--token-file', 'data/operator.token', ...args);
const saved = () => join(dir, 'rolecall/contexts.json');

beforeAll(async () => {
  dir = mkdtempSync(join(tmpdir(), 'login-'));
  controller = await startController({ data: join(dir, 'data'), port: 0, logLevel: 'silent', standalone: true });
  fingerprint = (await cli('--data', 'data', 'contexts', 'fingerprint')).stdout.trim();
});
afterAll(async () => {
  await controller.close();
  rmSync(dir, { recursive: true });
});

test('saves nothing without the right fingerprint and a valid token', async () => {
  expect((await login()).stderr).toContain('--fingerprint');
  expect((await login('--fingerprint', 'sha256//other')).stderr).toContain('the token was not sent');
  writeFileSync(join(dir, 'wrong'), 'wrong');
  expect(await login('--fingerprint', fingerprint, '--token-file', 'wrong')).toMatchObject({ code: 1 });
  expect(existsSync(saved())).toBe(false);
});

test('later commands use the saved context, unless they select another controller', async () => {
  expect(await login('--fingerprint', fingerprint)).toMatchObject({ code: 0 });
  expect(statSync(saved()).mode & 0o777).toBe(0o600);
  expect((await cli('contexts', 'fingerprint')).stdout.trim()).toBe(fingerprint);
  expect((await cli('--data', 'none', 'hosts')).stderr).toContain('no controller is running');
  expect((await cli('--context', 'typo', 'hosts')).stderr).toContain('unknown context typo');
  await cli('contexts', 'remove', 'prod');
  expect((await cli('contexts')).stdout).toContain('No contexts');
});
