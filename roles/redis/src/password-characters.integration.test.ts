import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PASSWORD_CHECK_PROGRAM, REPLICATED_PASSWORD_CHECK_PROGRAM } from './programs.ts';

/** Validates a password, and returns the exit status and stderr. */
const validate = (password: string, category: 'own' | 'user' = 'own') => {
  const input = `redis/first\town\tgood-1\t.\nredis/password\t${category}\t${password}\t.\n`;
  const { status, stderr } = spawnSync('sh', ['-c', PASSWORD_CHECK_PROGRAM, 'sh', '/dev/stdin'], {
    input,
    encoding: 'utf8',
  });
  return [status, stderr];
};

test.each([
  ['whitespace', 'two words'],
  ['whitespace', 'a\tb'],
  ['a line break', 'two\nlines'],
  ['a line break', 'ends-with-one\n'],
  ['a double quote', 'Blue"Moon42'],
  ['a single quote', "Blue'Moon42"],
  ['a backslash', 'Blue\\Moon42'],
])('rejects a password with %s without revealing it: %j', (character, password) => {
  const [status, stderr] = validate(password);
  expect([status, stderr]).toEqual([1, expect.stringContaining(`the secret redis/password contains ${character}`)]);
  expect(stderr).not.toContain(password.trim());
});

test.each(['Blue-Moon_42', '#!$%&()*+,./:;<=>?@[]^`{|}~', 'mäßig-€'])('accepts %j', (password) => {
  expect(validate(password)).toEqual([0, '']);
});

test('allows quotes in the passwords of additional users', () => {
  expect(validate(`a"b'c\\d`, 'user')).toEqual([0, '']);
  expect(validate('a b', 'user')).toMatchObject([1, expect.stringContaining('whitespace')]);
});

test.each([
  ['', 0],
  ['user default on >old >new ~* +@all\n', 0],
  ['user default on >old ~* +@all\nuser worker on >new\n', 1],
])('a replicated member switches only to a password that it accepts: %j', (acl, status) => {
  const cwd = mkdtempSync(join(tmpdir(), 'redis-password-'));
  writeFileSync(join(cwd, 'acl'), acl);
  writeFileSync(join(cwd, 'passwords'), 'redis/password\town\tnew\t.\n');
  const args = ['-c', REPLICATED_PASSWORD_CHECK_PROGRAM, 'sh', 'passwords', 'acl'];
  const result = spawnSync('sh', args, { cwd, encoding: 'utf8' });
  rmSync(cwd, { recursive: true });
  expect([result.status, result.stderr.includes('secrets revert redis/password')]).toEqual([status, status === 1]);
});
