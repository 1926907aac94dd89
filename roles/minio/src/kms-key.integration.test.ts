import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { INSPECT_PROGRAM } from './inspect-settings.ts';
import { checkKeyFile, KMS_KEY_PROGRAM, recordKeyFile } from './kms-key.ts';
import { CONFIG_FOLDER } from './paths.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'minio-key-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const write = (name: string, text: string): void => writeFileSync(join(directory, name), text);
const run = (program: string, argument: string, settings = '') =>
  spawnSync('sh', ['-c', program.replaceAll(CONFIG_FOLDER, directory), 'sh', argument], {
    env: { PATH: process.env.PATH, SETTINGS: settings },
    encoding: 'utf8',
  });
const check = (settings: string) => run(KMS_KEY_PROGRAM, 'check', settings);
const inline = (key: string): string => `MINIO_KMS_SECRET_KEY="${key}"\n`;
const REFUSED = { status: 1, stderr: expect.stringContaining('The KMS key has changed') };

test('accepts the first key in a secret, and refuses another', () => {
  expect(check(inline('main:abc=')).status).toBe(0);
  write('shared.env', inline('main:abc='));
  expect(check(inline('main:abc=')).status).toBe(0);
  expect(check(inline('main:def='))).toMatchObject(REFUSED);
});

describe.each([
  ['MINIO_KMS_SECRET_KEY_FILE', (key: string) => key],
  ['MINIO_CONFIG_ENV_FILE', inline],
])('a key that changes in %s', (variable, render) => {
  const settings = () => `${variable}="${directory}/key"\n`;
  beforeEach(() => {
    write('shared.env', settings());
    write('key', render('main:abc='));
    run(KMS_KEY_PROGRAM, 'record');
    write('key', render('main:def='));
  });

  test('is refused until it is put back', () => {
    expect(run(INSPECT_PROGRAM, settings()).stdout).toMatch(/^(\w{64})\n(?!\1)\w{64}\n/);
    expect(check(settings())).toMatchObject(REFUSED);
    write('key', render('main:abc='));
    expect(check(settings()).status).toBe(0);
  });

  test('is accepted after it has been recorded', () => {
    expect(run(KMS_KEY_PROGRAM, 'is-recorded').status).toBe(1);
    expect(run(KMS_KEY_PROGRAM, 'record').stdout).toMatch(/^warning: /);
    expect([run(KMS_KEY_PROGRAM, 'is-recorded').status, check(settings()).status]).toEqual([0, 0]);
  });

  test('does not matter after a rollback to other settings', () => {
    write('shared.env', inline('main:old='));
    expect(check(inline('main:old=')).status).toBe(0);
  });
});

test.each([
  [{}, false, [0, 0]],
  [{ MINIO_KMS_SECRET_KEY_FILE: '/etc/key' }, false, [1, 1]],
  [{ MINIO_KMS_SECRET_KEY_FILE: '/etc/key' }, true, [0, 1]],
])('%j with allowKeyChange: %s declares %j checks and records', (settings, allowKeyChange, counts) => {
  expect([checkKeyFile, recordKeyFile].map((declare) => declare({ settings, allowKeyChange }).length)).toEqual(counts);
});
