import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readLogins } from './logins.ts';

const SETTINGS = 'MaxAuthTries 3\nPasswordAuthentication no\nAllowUsers Ada';

let dir: string;
beforeAll(() => {
  dir = mkdtempSync(join(tmpdir(), 'sshd-'));
  writeFileSync(join(dir, 'sshd'), `#!/bin/sh\necho '${SETTINGS}'`, { mode: 0o755 });
  for (const name of ['sshd_config', 'passwd', 'shadow']) writeFileSync(join(dir, name), '');
});
afterAll(() => rmSync(dir, { recursive: true }));

function run(names: readonly string[], ...args: readonly string[]) {
  const text = names.map((name) => readFileSync(join(import.meta.dirname, name), 'utf8')).join('');
  const script = text.replaceAll(/\/usr\/sbin|\/etc(\/ssh)?|\/run\/sshd/g, dir);
  return spawnSync('sh', ['-c', script, 'sh', ...args], { encoding: 'utf8' });
}

test('verifies settings that sshd prints in mixed case', () => {
  expect(['no', 'yes'].map((passwords) => run(['sshd.sh'], 'goes-by', '3', passwords).status)).toEqual([0, 1]);
});

test('reads names in mixed case, and keeps the case of values', () => {
  expect(readLogins(run(['logins.sh', 'login-accounts.sh'], '').stdout)?.now).toMatchObject({
    maxauthtries: ['3'],
    allowusers: ['Ada'],
  });
});
