import { type SecretName, secretMarker } from '@rolecall/protocol';
import { type KnownKind, kinds } from '../kinds.ts';

const secret = secretMarker('redis/password' as SecretName);

/** Returns the validation errors as an author would see them. */
function validationErrors(kind: KnownKind, params: object): string | undefined {
  const parsed = kinds[kind].params.safeParse(params);
  return parsed.error?.issues.map(({ path, message }) => `${path.join('.')}: ${message}`).join('; ');
}

test.each<[string, KnownKind, object, string]>([
  ['a relative path', 'file', { path: 'etc/motd', content: '' }, 'path: must be an absolute path'],
  [
    'a path that leaves its folder',
    'file',
    { path: '/etc/../root', content: '' },
    'path: must not contain "." or ".."',
  ],
  ['a path with a secret', 'directory', { path: `/srv/${secret}` }, 'path: must not contain a secret, because paths'],
  [
    'neither content nor keys',
    'file',
    { path: '/x' },
    'content: set either `content` to manage the whole file, or `keys`',
  ],
  [
    'both content and keys',
    'file',
    { path: '/x', content: '', keys: {}, format: 'space' },
    'content: set either `content`',
  ],
  ['keys without a format', 'file', { path: '/x', keys: { a: '1' } }, 'format: `keys` requires `format`'],
  ['a seed without keys', 'file', { path: '/x', content: '', seed: '' }, 'seed: `seed` requires `keys`'],
  [
    'two spellings of one key',
    'file',
    { path: '/x', keys: { Port: '1', port: '2' }, format: 'redis' },
    'keys: the keys "Port" and "port" refer to the same setting',
  ],
  [
    'a key within another',
    'file',
    { path: '/x', keys: { sentinel: '1', 'sentinel monitor': '2' }, format: 'redis' },
    'refer to the same setting',
  ],
  [
    'a key with a secret',
    'file',
    { path: '/x', keys: { [secret]: '1' }, format: 'space' },
    'must not contain a secret, because keys',
  ],
  [
    'a command with a secret in its words',
    'command',
    { name: 'x', argv: ['redis-cli', '-a', secret] },
    'argv: arguments must not contain a secret',
  ],
  [
    'a variable with blanks',
    'command',
    { name: 'x', argv: ['true'], environment: { 'A B': '' } },
    'environment.A B: a variable name must contain',
  ],
  [
    'a guard with a secret in its words',
    'command',
    { name: 'x', argv: ['true'], unless: ['x', secret] },
    'unless: arguments must not contain a secret',
  ],
  [
    'a check with a secret in its words',
    'file',
    { path: '/x', content: '', validate: [secret] },
    'validate: arguments must not contain a secret',
  ],
  ['a package that is an option', 'package', { name: '-o' }, 'name: expected a package name'],
  ['a package that apt would remove', 'package', { name: 'curl-' }, 'name: expected a package name'],
  ['a unit without a type', 'unit', { name: 'app', content: '' }, 'name: must be a unit name with its type'],
  [
    'a unit in another folder',
    'unit',
    { name: '../x.service', content: '' },
    'name: must be a unit name with its type',
  ],
  ['a template as a service', 'service', { name: 'app@' }, 'name: a template unit cannot run'],
  ['a pattern as a service', 'service', { name: 'app*' }, 'name: must be a unit name'],
  ['an option as a service', 'service', { name: '--now' }, 'name: must not start with "-"'],
  [
    'a resource without its kind',
    'service',
    { name: 'app', restartOn: ['/etc/motd'] },
    'restartOn.0: must have the form KIND:KEY',
  ],
  ['a user that is an option', 'user', { name: '-r' }, 'name: must be a name of letters'],
  [
    'a kernel value outside /proc/sys',
    'sysctl',
    { name: 'vm/../../etc', value: '1' },
    'name: must not have an empty part',
  ],
  ['a kernel value of two lines', 'sysctl', { name: 'vm.x', value: '1\nvm.y = 2' }, 'value: must be a single line'],
  [
    'a file wholly and in parts',
    'file',
    { path: '/x', content: '', blocks: { a: 'b' } },
    'content: set either `content`',
  ],
  [
    'a line that would not be known again',
    'file',
    { path: '/x', lines: [{ line: 'a', match: '^b' }] },
    'does not match its own line',
  ],
  [
    'a pattern that takes another line',
    'file',
    { path: '/x', lines: [{ line: 'a 1', match: '^a' }, { line: 'a 2' }] },
    'lines: the pattern /^a/ also matches the line "a 2"',
  ],
  [
    'a line with a secret and no pattern',
    'file',
    { path: '/x', lines: [{ line: secret }] },
    'lines: a line that contains a secret',
  ],
  [
    'a pattern that is none',
    'file',
    { path: '/x', lines: [{ line: 'a', match: '(' }] },
    'lines.0.match: must be a valid regular expression',
  ],
  [
    'a number in a file of lines',
    'file',
    { path: '/x', format: 'ini', keys: { 'a.b': 1 } },
    'keys: "a.b" must be a string or a list of strings',
  ],
  [
    'a path within another',
    'file',
    { path: '/x', format: 'yaml', keys: { a: 1 }, absentKeys: ['a.b'] },
    'refer to the same setting',
  ],
  [
    'a path with an empty part',
    'file',
    { path: '/x', format: 'json', keys: { 'a..b': 1 } },
    'keys: invalid key path "a..b"',
  ],
  ['rules that sudo passes over for a dot', 'sudoers', { name: 'a.b', content: '' }, 'with a dot in their name'],
  ['rules that sudo passes over for their end', 'sudoers', { name: 'a~', content: '' }, 'whose name ends in "~"'],
  ['a file that cron passes over', 'cron', { name: 'a.b', schedule: '@daily', command: 'x' }, 'because cron ignores'],
  ['a schedule that cron refuses', 'cron', { name: 'a', schedule: '99 * * * *', command: 'x' }, 'schedule: the minute'],
  [
    'a secret in a command of cron',
    'cron',
    { name: 'a', schedule: '@daily', command: secret },
    'command: must not contain a secret',
  ],
  [
    'a script that ends early',
    'logRotate',
    { name: 'a', paths: ['/x'], afterwards: ['endscript'] },
    'would end the script',
  ],
  ['the name of every host', 'hostsEntry', { name: 'localhost', address: '::1' }, 'localhost cannot be managed'],
  [
    'no address',
    'hostsEntry',
    { name: 'a', address: '10.0.0.300' },
    'address: must be an IPv4 or IPv6 address, or a list of them',
  ],
  ['a private key', 'authorizedKey', { user: 'a', key: '-----BEGIN' }, 'key: must be a public key'],
  [
    'options that open a quote',
    'authorizedKey',
    { user: 'a', key: 'ssh-rsa AAAAB3', options: 'from="a' },
    'options: must have balanced quotes',
  ],
  ['a misspelled parameter', 'package', { name: 'curl', verion: '1' }, 'Unrecognized key: "verion"'],
])('rejects %s', (_what, kind, params, message) => {
  expect(validationErrors(kind, params)).toContain(message);
});

test.each<[string, KnownKind, object]>([
  ['a secret as content', 'file', { path: '/x', content: `password=${secret}` }],
  ['a secret as the value of a key', 'file', { path: '/x', keys: { requirepass: secret }, format: 'redis' }],
  ['a secret in the environment', 'command', { name: 'x', argv: ['env'], environment: { PASSWORD: secret } }],
  ['the root directory', 'directory', { path: '/' }],
  ['a package of another architecture', 'package', { name: 'libc6:i386' }],
  ['a package with a plus', 'package', { name: 'g++' }],
  ['an instance of a template', 'service', { name: 'app@one' }],
  ['a template as a unit', 'unit', { name: 'app@.service', content: '' }],
])('accepts %s', (_what, kind, params) => {
  expect(validationErrors(kind, params)).toBeUndefined();
});

test('gives a service the same key with and without the .service suffix', () => {
  expect(kinds.service.key({ name: 'redis-server.service' })).toBe(kinds.service.key({ name: 'redis-server' }));
});

test('accepts a mode as an octal string', () => {
  const modeOf = (mode: unknown) => kinds.file.params.safeParse({ path: '/x', content: '', mode }).data?.mode;
  expect([modeOf('0644'), modeOf('2755'), modeOf(0o600)]).toEqual([0o644, 0o2755, 0o600]);
  expect(validationErrors('directory', { path: '/x', mode: 'rwx' })).toBe(
    "mode: must be an octal mode such as 0o644 or '0644'",
  );
});

test('defaults owner, group and mode only for fully managed files', () => {
  const { owner, group, mode } = kinds.file.params.parse({ path: '/x', content: '' });
  expect({ owner, group, mode }).toEqual({ owner: 'root', group: 'root', mode: 0o644 });
  expect(kinds.file.params.parse({ path: '/x', blocks: {} })).toEqual({ path: '/x', blocks: {}, encoding: 'utf8' });
});

test('coerces numbers to strings', () => {
  expect(kinds.sysctl.params.parse({ name: 'vm.swappiness', value: 10 }).value).toBe('10');
  expect(kinds.file.params.parse({ path: '/a', content: '', owner: 1000 }).owner).toBe('1000');
  expect(kinds.command.params.parse({ name: 'a', argv: ['a'], environment: { PORT: 80 } }).environment).toEqual({
    PORT: '80',
  });
});
