import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PROGRAM } from './live-settings.ts';

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'minio-settings-'));
});
afterAll(() => rmSync(directory, { recursive: true }));

test.each([
  ['hunter2', 'declared'],
  ['other', 'overridden'],
])('compares a sensitive variable with %s without printing its value', (value, state) => {
  const files = {
    exe: 'MINIO_BROWSERMINIO_KMS_SECRET_KEY',
    environ: 'MINIO_BROWSER=off\0MINIO_KMS_SECRET_KEY=hunter2\0MINIO_KMS_SECRETKEY=hunter2\0',
    limits: '',
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(directory, name), content);
  const script = `systemctl() { :; }\n${PROGRAM.replace('/proc/', directory)}`;
  const args = ['MINIO_BROWSER', '--', 'MINIO_KMS_SECRET_KEY', 'MINIO_KMS_SECRETKEY'];
  const env = { ...process.env, DECLARED_MINIO_KMS_SECRET_KEY: value };
  expect(execFileSync('sh', ['-c', script, 'sh', ...args], { encoding: 'utf8', env }).split('\n')).toEqual([
    'MINIO_BROWSER\toff',
    `MINIO_KMS_SECRET_KEY\t${state}`,
    'MINIO_KMS_SECRETKEY\tignored\ta release that knows this name (check its spelling)',
    '',
  ]);
});
