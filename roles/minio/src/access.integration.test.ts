import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { INSPECT_PROGRAM } from './inspect-settings.ts';
import { MEMBER_PROGRAM } from './member-program.ts';
import { CLIENT, CONFIG_FOLDER } from './paths.ts';
import { ROOT_KEYS_PROGRAM } from './root-keys.ts';

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'minio-access-'));
  writeFileSync(join(directory, 'root-user'), 'old\n');
});
afterEach(() => rmSync(directory, { recursive: true }));

/** Runs a program with the script `mc` in place of the client. */
function run(program: string, mc: string, args: readonly string[], rootUser = 'new') {
  writeFileSync(join(directory, 'mc'), `#!/bin/sh\n${mc}`, { mode: 0o755 });
  const text = program.replaceAll(`${CLIENT}/current`, directory).replaceAll(CONFIG_FOLDER, directory);
  const env = { PATH: process.env.PATH, ROOT_USER: rootUser };
  return spawnSync('sh', ['-c', text, 'sh', ...args], { env, encoding: 'utf8' });
}

test('refuses to rename a root account that has access keys', () => {
  const listsKey = `echo '{"status":"success","accessKey":"backup"}'`;
  expect(run(ROOT_KEYS_PROGRAM, listsKey, ['rename'])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('keys: backup.'),
  });
  expect(run(ROOT_KEYS_PROGRAM, listsKey, ['rename'], 'old').status).toBe(0);
  expect(run(ROOT_KEYS_PROGRAM, '', ['rename']).status).toBe(0);
});

test('a server that does not respond can only return to the name that it last started with', () => {
  const check = () => run(ROOT_KEYS_PROGRAM, 'exit 1', ['rename']);
  expect(check()).toMatchObject({ status: 1, stderr: expect.stringContaining('did not list the access keys') });
  writeFileSync(join(directory, 'started-root'), 'name=new\n');
  expect(check().status).toBe(0);
});

test('warns if the drives of a stopped server have access keys', () => {
  const check = () => run(ROOT_KEYS_PROGRAM, 'exit 1', ['adopt', directory]);
  expect(check()).toMatchObject({ status: 0, stdout: '' });
  mkdirSync(join(directory, '.minio.sys/config/iam/service-accounts/backup'), { recursive: true });
  expect(check()).toMatchObject({ status: 0, stdout: expect.stringMatching(/^warning: /) });
});

test('recognises a KMS key that moves into an environment file', () => {
  writeFileSync(join(directory, 'key'), 'main:abc=\n');
  writeFileSync(join(directory, 'shared.env'), `MINIO_KMS_SECRET_KEY_FILE="${directory}/key"\n`);
  const inspect = (line: string) => {
    writeFileSync(join(directory, 'more.env'), line);
    return run(INSPECT_PROGRAM, '', [`MINIO_CONFIG_ENV_FILE=${directory}/more.env`]).stdout;
  };
  expect(inspect("export MINIO_KMS_SECRET_KEY='main:abc='")).toMatch(/^(\w{64})\n\1\nMINIO_KMS_SECRET_KEY_FILE\n$/);
  expect(inspect('MINIO_KMS_SECRET_KEY=main:def=')).toMatch(/^(\w{64})\n(?!\1)\w{64}\n/);
  expect(inspect('MINIO_KMS_AUTO_ENCRYPTION=off')).toMatch(/^\w{64}\nnone\n/);
});

test('a user keeps its policies if a new one cannot be attached', () => {
  const mc = `case "$*" in *' info '*) echo '{"policyName":"readonly"}' ;; *' attach '*) exit 1 ;; *) echo "$*" ;; esac`;
  expect(run(MEMBER_PROGRAM, mc, ['grant', 'app', 'misspelt'])).toMatchObject({ status: 1, stdout: '' });
});
