import { generateKeyPairSync } from 'node:crypto';
import { signed } from './certificate/sign.ts';
import { FakeHost, type Given } from './fake-host.ts';
import { type KnownKind, kinds } from './kinds.ts';
import { providers } from './providers.ts';
import { converge } from './testing/converge.ts';

const apply = (host: FakeHost, kind: KnownKind, params: object) =>
  converge(providers[kind], host, [kinds[kind].params.parse(params)]);

async function warningsFor(host: FakeHost, kind: KnownKind, given: object): Promise<readonly string[]> {
  const params = kinds[kind].params.parse(given);
  const [found] = await providers[kind].read(host, [params]);
  return providers[kind].warnings?.(params, found?.is === 'present' ? found.state : undefined) ?? [];
}

const directory = { type: 'directory' } as const;
const ROOT = 'root:x:0:0::/root:/bin/sh\n';

test.each<[string, KnownKind, object, NonNullable<Given['files']>, string]>([
  [
    'cron is not installed',
    'cron',
    { name: 'a', schedule: '@daily', command: 'true' },
    { '/etc/cron.d/a': '' },
    'never runs',
  ],
  [
    'sudo does not read /etc/sudoers.d',
    'sudoers',
    { name: 'a', content: '' },
    { '/etc/sudoers.d/a': '', '/etc/sudoers': '# @includedir /etc/sudoers.d\n' },
    'sudo ignores these rules',
  ],
  [
    'sudo-rs has its own file, which does not include /etc/sudoers.d',
    'sudoers',
    { name: 'a', content: '' },
    { '/etc/sudoers.d/a': '', '/etc/sudoers': '@includedir /etc/sudoers.d\n', '/etc/sudoers-rs': '' },
    'sudo-rs ignores these rules',
  ],
  [
    'a later file overrides a limit',
    'limits',
    { domain: 'app', soft: { nofile: 9 } },
    { '/etc/security/limits.d/60-rolecall-app.conf': '', '/etc/security/limits.d/app.conf': 'app - nofile 5\n' },
    'limits.d/app.conf overrides soft nofile with 5',
  ],
  [
    'an unlocked account has expired',
    'user',
    { name: 'root', locked: false },
    { '/etc/passwd': ROOT, '/etc/shadow': 'root:*:1:0:9:7::10957:\n' },
    'expired on 2000-01-01',
  ],
])('warns if %s', async (_, kind, params, files, warning) => {
  expect(await warningsFor(new FakeHost({ files }), kind, params)).toEqual([expect.stringContaining(warning)]);
});

test.each([
  ['/run/a', /lost at the next boot/],
  ['/usr/bin/ls', /upgrade of the package coreutils/],
  ['/etc/hosts', /cloud-init rewrites/],
  ['/usr/bin/own', /^$/],
])('a plan says whether a change to %s lasts', async (path, warning) => {
  const host = new FakeHost({
    files: { '/usr/bin/ls': '', '/usr/bin/own': '', '/etc/hosts': '# /etc/cloud/templates/hosts.debian.tmpl\n' },
    commands: [
      { argv: ['dpkg-query', '--search', '--', '/bin/ls'], stdout: ['coreutils: /bin/ls'] },
      { argv: ['dpkg-query', '…'], exitCode: 1 },
    ],
  });
  const params = kinds.file.params.parse({ path, content: '' });
  expect((await providers.file.affects?.(host, { params, state: undefined, going: false }))?.join()).toMatch(warning);
});

test("the plan for a user's removal names the logins that end", async () => {
  const host = new FakeHost({
    files: { '/etc/passwd': ROOT, '/etc/shadow': 'root:$6$hash:1:0:9:7:::\n' },
    commands: [{ argv: ['loginctl', '…'] }],
  });
  const removal = { params: kinds.user.params.parse({ name: 'root' }), state: { there: true } as never, going: true };
  expect(await providers.user.affects?.(host, removal)).toEqual(['ends logins by password [code: logins_ended]']);
});

describe("a job that is too long for Debian's cron", () => {
  const files = { '/usr/sbin/cron': '', '/usr/bin/crontab': '', '/etc/passwd': ROOT, '/etc/cron.d/a': '' };
  const job = { name: 'a', schedule: '@daily', command: 'x'.repeat(998) };

  test.each([
    ['its command', { command: `${'x'.repeat(997)}%` }],
    ['KEY', { environment: { KEY: 'x'.repeat(993) } }],
  ])('is reported and refused because of %s', async (what, params) => {
    const host = new FakeHost({ files });
    const message = `${what} is longer than 998 bytes`;
    expect(await warningsFor(host, 'cron', { ...job, ...params })).toEqual([expect.stringContaining(message)]);
    await expect(apply(host, 'cron', { ...job, ...params })).rejects.toThrow(message);
    expect(await apply(host, 'cron', job)).toMatchObject({ is: 'settled' });
  });
});

test('a link to a time zone that is no longer installed is an error', async () => {
  const host = new FakeHost({
    files: { '/etc/localtime': { type: 'link', target: '/usr/share/zoneinfo/US/Eastern' } },
  });
  await expect(apply(host, 'timezone', { zone: 'US/Eastern' })).rejects.toMatchObject({ code: 'no_zone' });
});

test('alternatives that cannot be read are unknown, not absent', async () => {
  const host = new FakeHost({ commands: [{ argv: ['update-alternatives', '…'], exitCode: null, timedOut: true }] });
  expect(await apply(host, 'alternatives', { name: 'editor', path: '/bin/ed' })).toMatchObject({ is: 'unknown' });
});

test('a new character set replaces the old one and regenerates the locale', async () => {
  const host = new FakeHost({
    files: { '/etc/locale.gen': 'de_DE ISO-8859-1\n' },
    commands: [{ argv: ['locale', '-a'], stdout: ['de_DE'] }, { argv: ['locale-gen'] }],
  });
  await apply(host, 'locale', { name: 'de_DE', charset: 'UTF-8' });
  expect(Buffer.from(await host.readFile('/etc/locale.gen')).toString()).toBe('# de_DE ISO-8859-1\nde_DE UTF-8\n');
  expect(host.commands).toMatchObject([{ argv: ['locale-gen'] }]);
});

test('a mask that ends at the next boot is made permanent', async () => {
  const unit = (state: string) => [
    'Id=a.service',
    'LoadState=masked',
    'ActiveState=inactive',
    `UnitFileState=${state}`,
  ];
  const host = new FakeHost({
    commands: [
      { argv: ['systemctl', 'show', '…'], when: { mask: null }, stdout: unit('masked-runtime') },
      { argv: ['systemctl', 'show', '…'], stdout: unit('masked') },
      { argv: ['systemctl', 'mask', 'a.service'], marks: { mask: 'permanent' } },
    ],
  });
  expect(await apply(host, 'service', { name: 'a', masked: true })).toEqual({ is: 'settled', differing: ['masked'] });
});

describe('certificate', () => {
  const paths = { path: '/tls/a.crt', keyPath: '/tls/a.key' };

  test('a new lifetime issues a new certificate', async () => {
    const host = new FakeHost({ files: { '/tls': directory } });
    await apply(host, 'certificate', { ...paths, names: ['a'], days: 90 });
    const result = await apply(host, 'certificate', { ...paths, names: ['a'], days: 30 });
    expect(result).toEqual({ is: 'settled', differing: ['validity'] });
  });

  test('a new intermediate certificate is written', async () => {
    const { privateKey } = generateKeyPairSync('ed25519');
    const issue = (name: string) => signed({ names: [name], usages: ['server'], days: 9 }, privateKey, undefined);
    const [leaf, key] = [issue('a'), privateKey.export({ type: 'pkcs8', format: 'pem' })];
    const host = new FakeHost({ files: { '/tls': directory } });
    await apply(host, 'certificate', { ...paths, pair: { certificate: leaf, key } });
    const result = await apply(host, 'certificate', { ...paths, pair: { certificate: leaf + issue('ca'), key } });
    expect(result).toEqual({ is: 'settled', differing: ['chain'] });
  });
});

describe('artifact', () => {
  const release = { path: '/opt/a', version: '1', sha256: 'a'.repeat(64), format: 'tar' };
  const hostWith = (changed: string) =>
    new FakeHost({ files: { '/opt': directory }, commands: [{ argv: ['find', '…'], stdout: changed }] });

  test('new options unpack the version again', async () => {
    const host = hostWith('');
    await apply(host, 'artifact', release);
    expect(await apply(host, 'artifact', { ...release, strip: 1 })).toEqual({ is: 'settled', differing: ['layout'] });
  });

  test('new options are refused if files would be lost', async () => {
    const host = hostWith('fdata\0');
    await apply(host, 'artifact', release);
    host.forget();
    await expect(apply(host, 'artifact', { ...release, owner: 'app' })).rejects.toThrow('/opt/a/1/data was added');
    expect(host.writes).toEqual([]);
  });

  test('a version from an earlier release stays, with a warning about its owner', async () => {
    const record = JSON.stringify({ sha256: release.sha256, at: '2026-01-01', entries: [] });
    const host = new FakeHost({ files: { '/opt/a/1/.rolecall-artifact': record } });
    const params = { ...release, link: false, owner: 'app' };
    expect(await apply(host, 'artifact', params)).toEqual({ is: 'settled', differing: [] });
    expect(await warningsFor(host, 'artifact', params)).toEqual([expect.stringContaining('owner root:root')]);
  });

  test('the version behind an unmanaged link is never pruned', async () => {
    const host = hostWith('');
    await apply(host, 'artifact', release);
    await apply(host, 'artifact', { ...release, version: '2', link: false, keep: 1 });
    expect(await host.list('/opt/a')).toEqual(['1', '2', 'current']);
    expect(host.commands).toEqual([]);
  });
});

test('warns of existing rules that sudo-rs rejects', async () => {
  const host = new FakeHost({
    files: { '/etc/sudoers.d/a': 'rules\n', '/usr/lib/cargo/bin/sudo': '' },
    commands: [{ argv: ['visudo', '-c', '-f', '/etc/sudoers.d/a'], exitCode: 1, stderr: 'wildcards are not allowed' }],
  });
  expect(await warningsFor(host, 'sudoers', { name: 'a', content: 'rules' })).toEqual([
    expect.stringContaining('wildcards are not allowed'),
  ]);
});
