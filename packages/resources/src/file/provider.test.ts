import { FakeHost } from '../fake-host.ts';
import { kinds } from '../kinds.ts';
import { converge } from '../testing/converge.ts';
import { fileProvider } from './provider.ts';

const OTHERS = { owner: 'app', group: 'app', mode: 0o640 };

test.each([
  ['ini', '# K\xfcche\n[a]\nx=1\n', { 'a.x': '2' }, '# K\xfcche\n[a]\nx=2\n'],
  ['equals', '# K\xfcche\r\nx=1\r\n', { x: '2' }, '# K\xfcche\r\nx=2\r\n'],
  ['space', 'x 1\ny \xff\xfe', { x: '2' }, 'x 2\ny \xff\xfe'],
  ['yaml', 'a: K\xfcche # \xe9\nx: 1\n', { x: 2 }, 'a: K\xfcche # \xe9\nx: 2\n'],
  ['json', '\xef\xbb\xbf{ "a": "\xfc", "x": 1 }\n', { x: 2 }, '\xef\xbb\xbf{ "a": "\xfc", "x": 2 }\n'],
] as const)('preserves every unowned byte in %s', async (format, before, keys, after) => {
  const host = new FakeHost({});
  await host.makeDirectory('/srv', OTHERS);
  await host.writeFile('/srv/a', { content: Buffer.from(before, 'latin1'), ...OTHERS });
  const resources = [kinds.file.params.parse({ path: '/srv/a', format, keys })];
  expect(await converge(fileProvider, host, resources)).toMatchObject({ is: 'settled' });
  expect(Buffer.from(await host.readFile('/srv/a')).toString('latin1')).toBe(after);
  expect(await host.stat('/srv/a')).toMatchObject(OTHERS);
});

test('leaves a file alone and reports it if it is too large to parse', async () => {
  const host = new FakeHost({ files: { '/srv/a.yml': `a: 1\n${'# a long comment\n'.repeat(40_000)}` } });
  const resources = (overrides: object) => [kinds.file.params.parse({ path: '/srv/a.yml', ...overrides })];
  expect(await converge(fileProvider, host, resources({ format: 'yaml', keys: { a: 2 } }))).toEqual({
    is: 'unknown',
    reason:
      '/srv/a.yml has 680005 bytes, but the limit for editing parts of a file is 524288 in yaml. It was not changed.',
  });
  expect(await converge(fileProvider, host, resources({ blocks: { a: '# b\n' } }))).toMatchObject({ is: 'settled' });
});

test('replaces a symlink only with replacesLink and does not inherit its mode', async () => {
  const host = new FakeHost({ files: { '/srv/available': 'old' } });
  await host.makeLink('/srv/a', 'available');
  const resources = (overrides: object) => [
    kinds.file.params.parse({ path: '/srv/a', content: 'new', keepOwnership: true, ...overrides }),
  ];
  expect(await converge(fileProvider, host, resources({}))).toMatchObject({ is: 'unknown' });
  expect(await converge(fileProvider, host, resources({ replacesLink: true }))).toMatchObject({ is: 'settled' });
  expect(await host.stat('/srv/a')).toMatchObject({ type: 'file', owner: 'root', mode: 0o644 });
});

test('a rollback of some keys leaves the file alone if its validation rejects the result', async () => {
  const validate = ['check', '{}'];
  const host = new FakeHost({ files: { '/srv/a': 'databases 16\n' }, commands: [{ argv: validate, exitCode: 1 }] });
  const params = kinds.file.params.parse({ path: '/srv/a', format: 'space', keys: { databases: '32' }, validate });
  const prior = await fileProvider.capture?.(host, params);
  await host.writeFile('/srv/a', { content: Buffer.from('databases 32\n'), ...OTHERS });
  await expect(fileProvider.restore?.(host, params, prior ?? {})).rejects.toMatchObject({ code: 'invalid_content' });
  expect(Buffer.from(await host.readFile('/srv/a')).toString()).toBe('databases 32\n');
});
