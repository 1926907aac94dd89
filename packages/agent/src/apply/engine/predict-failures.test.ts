import { FakeHost } from '@rolecall/resources/fake-host';
import { type KnownKind, kinds } from '@rolecall/resources/kinds';
import { providers } from '@rolecall/resources/providers';
import { MemoryHost, resource } from '../../testing/memory.ts';
import { planned } from '../../testing/planned.ts';
import type { BoundResource } from './bound.ts';

type Declared = readonly [KnownKind, object];

/** Plans the resources and returns the warnings. */
async function warnings(host: FakeHost, declared: readonly Declared[]): Promise<readonly string[]> {
  const bound = declared.map(([kind, given], index): BoundResource => {
    const params = kinds[kind].params.parse(given);
    return {
      ...{ index, host, hide: [], marked: false, provider: providers[kind] },
      resource: resource(kind, kinds[kind].key(params as never)),
      params: params as never,
    };
  });
  return (await planned(bound, host)).warnings.map(({ key, sentence }) => `${key}: ${sentence}`);
}

test("a plan warns that a shared YAML key can't be written", async () => {
  const host = new FakeHost({ files: { '/root/a.yml': 'defaults: &d\n  pool: 5\ndev:\n  <<: *d\n' } });
  expect(
    await warnings(host, [['file', { path: '/root/a.yml', format: 'yaml', keys: { 'defaults.pool': 10 } }]]),
  ).toEqual([
    '/root/a.yml: an apply would fail here: /root/a.yml: cannot change the key defaults.pool without changing unmanaged values.',
  ]);
});

test('a plan warns that a region is not a time zone, but not about a zone that a package may install', async () => {
  const host = new FakeHost({
    files: {
      '/etc/localtime': { type: 'link', target: '/usr/share/zoneinfo/Etc/UTC' },
      '/usr/share/zoneinfo/America': { type: 'directory' },
      '/usr/share/zoneinfo/America/Adak': '',
    },
  });
  expect(await warnings(host, [['timezone', { zone: 'America' }]])).toEqual([
    expect.stringMatching(/: an apply would fail here: invalid time zone America: it is a directory of time zones\.$/),
  ]);
  expect(await warnings(host, [['timezone', { zone: 'Asia/Qyzylorda' }]])).toEqual([]);
});

test('a plan warns about a root-owned file in a directory that will belong to another user', async () => {
  const host = new FakeHost({ files: { '/srv': { type: 'directory' } } });
  const site: readonly Declared[] = [
    ['directory', { path: '/srv/www', owner: 'www-data', group: 'www-data' }],
    ['file', { path: '/srv/www/index.html', content: '' }],
    ['file', { path: '/srv/www/own.html', content: '', owner: 'www-data', group: 'www-data' }],
  ];
  expect(await warnings(host, site)).toEqual([
    '/srv/www/index.html: an apply would fail here: /srv/www will be owned by www-data, who could replace the files in it.',
  ]);
});

describe('a missing directory', () => {
  const certificate: Declared = ['certificate', { path: '/srv/tls/a.crt', keyPath: '/srv/tls/a.key', names: ['a'] }];
  const host = new FakeHost({
    commands: [{ argv: ['ls', '…'] }],
    files: { '/srv': { type: 'directory' }, '/etc/passwd': '' },
  });

  test.each<Declared>([
    ['directory', { path: '/srv/other' }],
    ['user', { name: 'app' }],
  ])('is reported after a %s that does not create it', async (...earlier) => {
    expect(await warnings(host, [earlier, certificate])).toEqual([
      expect.stringContaining('/srv/tls/a.crt: the directory /srv/tls does not exist'),
    ]);
  });

  test.each<Declared>([
    ['directory', { path: '/srv/tls/private', parents: true }],
    ['user', { name: 'app', home: '/srv/tls' }],
    ['command', { name: 'install', argv: ['true'] }],
  ])('is not reported after a %s that may create it', async (...earlier) => {
    expect(await warnings(host, [earlier, certificate])).toEqual([]);
  });
});

test('a plan warns about an immutable file, an append-only directory and a missing package', async () => {
  const host = Object.assign(new FakeHost({ files: { '/etc/a': '', '/srv/b': '', '/etc/cron.d/x': '' } }), {
    protections: async () =>
      new Map([
        ['/etc/a', 'immutable'],
        ['/srv', 'append-only'],
      ]),
  });
  const site: readonly Declared[] = [
    ['file', { path: '/etc/a', content: 'x' }],
    ['absent', { path: '/srv/b' }],
    ['cron', { name: 'job', schedule: '@daily', command: 'true' }],
  ];
  expect(await warnings(host, site)).toEqual([
    'job: it needs the package cron, which is not installed',
    expect.stringMatching(/\/etc\/a is immutable.*chattr -i \/etc\/a$/),
    expect.stringMatching(/\/srv is append-only.*chattr -a \/srv$/),
  ]);
});

test('redacts secrets in the warning', async () => {
  const { setting } = new MemoryHost();
  const provider = { ...setting, foresee: () => Promise.reject(new Error('no value may be "geheim42"')) };
  const declared = resource('setting', 'a', { name: 'a', value: 'geheim42' });
  const host = new FakeHost();
  const bound = {
    index: 0,
    host,
    hide: ['geheim42'],
    marked: true,
    provider,
    resource: declared,
    params: declared.params,
  };
  expect((await planned([bound], host)).warnings).toMatchObject([
    { sentence: 'an apply would fail here: no value may be "‹secret›"' },
  ]);
});

test('a plan warns that earlier changes may trigger a reboot that is not needed yet', async () => {
  const host = new FakeHost({ files: { '/etc/same': '', '/etc': { type: 'directory' } } });
  const reboot: Declared = ['reboot', { name: 'after updates', path: '/run/flag' }];
  const changed: Declared = ['file', { path: '/etc/new', content: '' }];
  const unchanged: Declared = ['file', { path: '/etc/same', content: '' }];
  expect(await warnings(host, [changed, reboot])).toEqual([
    'after updates: the host will reboot if the earlier changes make that necessary',
  ]);
  expect(await warnings(host, [unchanged, reboot, changed])).toEqual([]);
});

test('a plan warns that new entries do not inherit the group of a setgid directory', async () => {
  const host = new FakeHost({
    files: { '/srv': { type: 'directory', group: 'app', mode: '2755' }, '/srv/old': '' },
    commands: [{ argv: ['ls', '…'], stdout: 'drwxr-sr-x 2' }],
  });
  const site: readonly Declared[] = [
    ['file', { path: '/srv/new', content: 'a', keepOwnership: true }],
    ['file', { path: '/srv/old', content: 'a', keepOwnership: true }],
    ['directory', { path: '/srv/a/b', parents: true }],
    ['directory', { path: '/srv/own', group: 'root' }],
  ];
  expect(await warnings(host, site)).toEqual(
    ['/srv/new', '/srv/a/b'].map((path) => `${path}: it does not inherit the group app from the setgid directory /srv`),
  );
});

test("a plan warns that an Ansible task's new entries limit an inherited ACL", async () => {
  const commands = [{ argv: ['ls', '-ldL', '/srv'], stdout: 'drwxr-xr-x+ 2' }];
  const site: readonly Declared[] = [
    ['file', { path: '/srv/new', content: 'a', group: 'root', keepOwnership: true }],
    ['directory', { path: '/srv/a/b', parents: true }],
    ['directory', { path: '/srv/own', parents: true, mode: 0o700 }],
  ];
  expect(await warnings(new FakeHost({ files: { '/srv': { type: 'directory' } }, commands }), site)).toEqual(
    ['/srv/new', '/srv/a/b'].map((path) => `${path}: its mode limits any ACL that it inherits from /srv`),
  );
});
