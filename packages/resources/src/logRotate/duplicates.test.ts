import { FakeHost, type Given } from '../fake-host.ts';
import { kinds } from '../kinds.ts';
import { converge } from '../testing/converge.ts';
import { findDuplicates } from './duplicates.ts';
import { logRotateProvider } from './provider.ts';

const OWN = '/etc/logrotate.d/mine';
const OTHER = '/etc/logrotate.d/app';

const hostWith = (files: Given['files']): FakeHost =>
  new FakeHost({
    files: { '/usr/sbin/logrotate': '', '/etc/logrotate.conf': 'weekly\ninclude /etc/logrotate.d\n', ...files },
    commands: [{ argv: ['sh', '-c', '…'] }],
  });

test.each([
  ['the same path', '/var/log/a.log {\n}\n', '/var/log/a.log', '/var/log/a.log'],
  ['their pattern, before the log exists', '/var/log/app/*.log {\n}\n', '/var/log/app/a.log', '/var/log/app/a.log'],
  ['our pattern', '/var/log/b.log\n"/var/log/a.log"\n{\n}\n', '/var/log/a.*', '/var/log/a.log'],
  ['a file that matches both patterns', '/var/log/*/x.log {\n}\n', '/var/log/app/*', '/var/log/app/x.log'],
  [
    'a second rule',
    '/a {\n postrotate\n }\n endscript\n}\n/var/log/[a-c].log {\n}',
    '/var/log/b.log',
    '/var/log/b.log',
  ],
])('finds a duplicate through %s', async (_, rules, path, log) => {
  const host = hostWith({ [OTHER]: rules, '/var/log/app/x.log': '' });
  expect(await findDuplicates(host, OWN, [path])).toEqual([`${log} is already rotated by ${OTHER}`]);
});

test.each([
  ['comments and scripts', { [OTHER]: '# /var/log/a.log {\n/b {\n postrotate\n /var/log/a.log {\n endscript\n}\n' }],
  ['files that logrotate skips', { [`${OTHER}.dpkg-old`]: '/var/log/a.log {\n}\n' }],
  ['its own file', { [OWN]: '/var/log/a.log {\n}\n' }],
  ['an earlier rule with ignoreduplicates', { [OTHER]: '/var/log/*.log {\n ignoreduplicates\n}\n' }],
  ['a pattern for another directory', { [OTHER]: '/var/*.log {\n}\n' }],
])('ignores %s', async (_, files) => {
  expect(await findDuplicates(hostWith(files), OWN, ['/var/log/a.log'])).toEqual([]);
});

test('follows links', async () => {
  const host = hostWith({ [OTHER]: { type: 'link', target: '/opt/rules' }, '/opt/rules': '/var/log/a.log {\n}\n' });
  expect(await findDuplicates(host, OWN, ['/var/log/a.log'])).toHaveLength(1);
});

const params = kinds.logRotate.params.parse({ name: 'mine', paths: ['/var/log/a.log'] });

test('refuses a duplicate before it writes anything', async () => {
  const host = hostWith({ [OTHER]: '/var/log/a.log {\n}\n' });
  await expect(converge(logRotateProvider, host, [params])).rejects.toThrow(`already rotated by ${OTHER}`);
  expect(host.writes).toEqual([]);
});

test('warns if a package adds a duplicate later', async () => {
  const host = hostWith({ [OWN]: logRotateProvider.want(params).content ?? '', [OTHER]: '/var/log/*.log {\n}\n' });
  const [found] = await logRotateProvider.read(host, [params]);
  const state = found?.is === 'present' ? found.state : undefined;
  expect(logRotateProvider.warnings?.(params, state)).toEqual([expect.stringContaining(OTHER)]);
});

test('warns if an earlier rule with ignoreduplicates takes precedence', async () => {
  const host = hostWith({ [OTHER]: '/var/log/*.log {\n ignoreduplicates\n}\n' });
  const warnings = [expect.stringMatching(/logrotate.d\/app .* do not apply/)];
  expect(await logRotateProvider.affects?.(host, { params, state: undefined, going: false })).toEqual(warnings);
  await converge(logRotateProvider, host, [params]);
  const [found] = await logRotateProvider.read(host, [params]);
  expect(found).toMatchObject({ state: { problems: warnings } });
});
