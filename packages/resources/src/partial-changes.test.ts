import { ResourceError } from './contract/error.ts';
import { FakeHost, type Given } from './fake-host.ts';
import { NO_EFFECT } from './host/kernel.ts';
import { type KnownKind, kinds } from './kinds.ts';
import { providers } from './providers.ts';
import { unrequiredWarning } from './pythonEnv/unrequired.ts';
import { warningsOf } from './testing/provider-steps.ts';

const FULL: Given = { files: { '/srv/a/data': '' } };
const EMPTY: Given = { files: { '/srv/a': { type: 'directory' } } };
const planned = (kind: KnownKind, declared: object, state?: object | 'removed') => ({
  params: kinds[kind].params.parse(declared),
  state: state === 'removed' ? undefined : state,
  going: state === 'removed',
});
const affects = (kind: KnownKind, declared: object, given: Given, state?: object) =>
  providers[kind].affects?.(new FakeHost(given), planned(kind, declared, state));

const psql = (seesHashes: boolean): Given => ({
  files: { '/usr/bin/psql': '' },
  commands: [{ argv: ['psql', '…'], stdout: JSON.stringify({ seesHashes }) }],
});
const ARTIFACT = { path: '/opt/a', version: '1', sha256: 'a'.repeat(64), format: 'tar', strip: 0 };
const [CONTENTS, PASSWORD] = ['the contents of the directory', 'the previous password'];

test.each<[KnownKind, string | undefined, object, Given, object | 'removed' | undefined]>([
  ['absent', CONTENTS, { path: '/srv/a' }, FULL, {}],
  ['absent', undefined, { path: '/srv/a' }, EMPTY, {}],
  ['directory', CONTENTS, { path: '/srv/a' }, FULL, 'removed'],
  ['directory', undefined, { path: '/srv/a' }, FULL, {}],
  ['user', PASSWORD, { name: 'ann' }, {}, { password: 'another' }],
  ['user', PASSWORD, { name: 'ann' }, { files: { '/etc/shadow': 'ann:$y$a:1::::::\n' } }, 'removed'],
  ['user', undefined, { name: 'ann' }, {}, { password: 'as declared' }],
  ['user', undefined, { name: 'ann' }, {}, undefined],
  ['postgresUser', PASSWORD, { name: 'ann' }, psql(false), { password: 'another' }],
  ['postgresUser', undefined, { name: 'ann' }, psql(true), { password: 'another' }],
  ['artifact', 'the previous options (strip 1)', ARTIFACT, {}, { layout: 'strip 1' }],
  ['artifact', undefined, ARTIFACT, {}, { layout: 'strip 0, owner root:root' }],
])('%s names the state that a rollback cannot restore: %s', async (kind, expected, declared, given, state) => {
  expect(await providers[kind].unsaved?.(new FakeHost(given), planned(kind, declared, state))).toBe(expected);
});

test.each<[KnownKind, object, object]>([
  ['sysctl', { name: 'vm.swappiness', value: '1' }, { name: 'vm.swappiness', value: '60' }],
  ['sysctl', { name: 'vm.missing', value: '1' }, { name: 'vm.swappiness', value: '0x3c' }],
  ['hugepages', { enabled: 'never' }, { enabled: 'always' }],
  ['kernelModule', { name: 'overlay', blacklist: true }, { name: 'overlay' }],
  ['swap', { path: '/swap', on: true, sizeMiB: 64 }, { path: '/swap', on: false }],
])('%s warns in a container only if the kernel differs', async (kind, differing, same) => {
  const files = {
    '/proc/1/mounts': 'proc /proc/sys proc ro 0 0\nsysfs /sys sysfs ro 0 0\n',
    '/proc/sys/vm/swappiness': '60\n',
    '/proc/swaps': 'Filename Type Size Used Priority\n',
    '/sys/kernel/mm/transparent_hugepage/enabled': '[always] never\n',
    '/sys/module/overlay/initstate': 'live\n',
  };
  expect(await affects(kind, differing, { files })).toEqual([NO_EFFECT]);
  expect(await affects(kind, same, { files })).toEqual([]);
});

test('removing a package that replaces others warns unless one of them is declared', async () => {
  const warnings = (replaces: readonly string[], ...declared: readonly object[]) => {
    const host = new FakeHost({ files: { '/var/lib/dpkg/info': { type: 'directory' } } });
    Object.assign(host, { packageScope: { declared } });
    return providers.package.affects?.(host, planned('package', { name: 'chrony', replaces }, 'removed'));
  };
  expect(await warnings(['ntp'])).toEqual([
    expect.stringMatching(/^nothing is installed in its place.*: ntp \[code: package_not_replaced\]$/),
  ]);
  expect(await warnings(['ntp'], { name: 'ntp', state: 'leaving' })).toHaveLength(1);
  expect(await warnings(['ntp'], { name: 'ntp', state: 'present' })).toEqual([]);
  expect(await warnings([])).toEqual([]);
});

test('user warns about files in the previous home', async () => {
  const [declared, state] = [{ name: 'ann', home: '/srv/b' }, { home: '/srv/a' }];
  expect(await affects('user', declared, FULL, state)).toEqual([
    'the files in /srv/a are not moved to /srv/b [code: existing_files_unchanged]',
  ]);
  expect(await affects('user', declared, EMPTY, state)).toEqual([]);
});

test('aptRepository warns about a .list file with the same address and suite', async () => {
  const declared = {
    name: 'a',
    uris: ['https://a.test/deb'],
    suites: ['stable'],
    components: ['main'],
    keyFile: '/a.asc',
  };
  const files = {
    '/etc/apt/sources.list.d/vendor.list': 'deb [arch=amd64 signed-by=/a.asc] https://a.test/deb/ stable main\n',
    '/etc/apt/sources.list.d/beta.list': 'deb https://a.test/deb beta main\n# deb https://a.test/deb stable main\n',
  };
  expect(await affects('aptRepository', declared, { files })).toEqual([expect.stringContaining('vendor.list')]);
});

test.each([
  ['a@.service', 'a@1.service'],
  ['a.service', 'a.service'],
])('unit warns if the new targets of %s do not reach %s', async (name, id) => {
  const wantedBy = (target: string): string => `[Install]\nWantedBy=${target}.target\n`;
  const given = (state: string): Given => ({
    files: { [`/usr/lib/systemd/system/${name}`]: wantedBy('old') },
    commands: [{ argv: ['systemctl', 'show', '…'], stdout: `Id=${id}\nUnitFileState=${state}` }],
  });
  const changed = { name, content: wantedBy('new') };
  expect(await affects('unit', changed, given('enabled'))).toEqual([expect.stringContaining(`reenable ${id}`)]);
  expect(await affects('unit', changed, given('disabled'))).toEqual([]);
  expect(await affects('unit', { name, content: wantedBy('old') }, given('enabled'))).toEqual([]);
});

test('unit names itself when D-Bus returns only the requested properties', async () => {
  const name = 'a.service';
  const all = Object.entries({ Id: name, UnitFileState: 'enabled' });
  const units = async (_: readonly string[], properties: readonly string[]) =>
    new Map([[name, new Map(all.filter(([property]) => properties.includes(property)))]]);
  const host = Object.assign(new FakeHost({ files: { [`/usr/lib/systemd/system/${name}`]: '' } }), { units });
  const change = planned('unit', { name, content: '[Install]\nWantedBy=new.target\n' });
  expect(await providers.unit.affects?.(host, change)).toEqual([expect.stringContaining(`reenable ${name}`)]);
});

test('a directory that is too large to list counts as not empty', async () => {
  const list = () => Promise.reject(new ResourceError('folder_too_large', 'too many entries'));
  const host = Object.assign(new FakeHost(FULL), { list });
  expect(await providers.absent.unsaved?.(host, planned('absent', { path: '/srv/a' }, {}))).toBe(CONTENTS);
});

test('mysqlDatabase warns about a new collation only if it has tables', async () => {
  const given = (stdout: string): Given => ({
    files: { '/usr/bin/mariadb': '' },
    commands: [{ argv: ['/usr/bin/mariadb', '…'], stdout }],
  });
  const [declared, state] = [{ name: 'a', collation: 'utf8mb4_bin' }, { collation: 'latin1_bin' }];
  expect(await affects('mysqlDatabase', declared, given('1\n'), state)).toEqual([
    expect.stringContaining('[code: tables_not_changed]'),
  ]);
  expect(await affects('mysqlDatabase', declared, given(''), state)).toEqual([]);
});

test('pythonEnv names the packages that pip did not need', () => {
  const output = 'Requirement already satisfied: Flask-Login>=0.6 in ./lib (0.6.3)\nSuccessfully installed shop-1.0\n';
  const required = ['pip==23.0', 'flask_login==0.6.3', 'shop==1.0'];
  expect(unrequiredWarning(required, output)).toBeUndefined();
  expect(unrequiredWarning([...required, 'flask==3.0'], output)).toMatch(
    /installed: flask \[code: packages_not_required\]$/,
  );
});

test.each([[[]], [['flask']]])('pythonEnv names an unrequired package if %j is required', async (packages) => {
  const installed = ['pip', 'six'].map((name) => [`/env/lib/python3.11/site-packages/${name}-1.dist-info`, '']);
  const host = new FakeHost({
    files: { '/env/pyvenv.cfg': '', '/usr/bin/python3': '', ...Object.fromEntries(installed) },
    commands: [{ argv: ['/usr/bin/python3', '…'], stdout: '3.11' }, { argv: ['…'] }],
  });
  const { params } = planned('pythonEnv', { path: '/env', packages, environment: { PIP_QUIET: '1' } });
  expect(await providers.pythonEnv.write(host, [{ params, found: { is: 'absent' } }])).toMatch(
    /installed: six \[code: packages_not_required\]$/,
  );
  expect(host.commands.map(({ environment }) => environment?.PIP_QUIET)).toEqual(packages.map(() => '0'));
});

test.each<[object, string[]]>([
  [{ stdout: '/srv/a/b not reset as customized by admin to u:r:container_file_t:s0' }, []],
  [{ stdout: 'Would relabel /srv/a/b from u:r:tmp_t:s0 to u:r:etc_t:s0' }, ['/srv/a/b has another label']],
  [{ exitCode: 124 }, ['could not check all labels']],
])('selinuxFileContext checks the labels below its path: %j', async (restorecon, expected) => {
  const host = new FakeHost({
    files: {
      '/sys/fs/selinux/enforce': '1',
      '/var/lib/selinux/targeted/active/file_contexts.local': '/srv/a(/.*)? u:r:etc_t:s0',
      '/srv/a/b': '',
    },
    commands: [
      { argv: ['timeout', '…'], ...restorecon },
      { argv: ['…'], stdout: 'u:r:etc_t:s0' },
    ],
  });
  const warnings = await warningsOf(Object.assign(host, { isPlan: true as const }), 'selinuxFileContext', {
    path: '/srv/a',
    type: 'etc_t',
  });
  expect(warnings).toEqual(expected.map((text) => expect.stringContaining(text)));
});

test.each<[KnownKind, object, object, string]>([
  ['dnsRecord', { server: 'a', port: 53 }, { server: 'b', port: 53 }, 'a port 53'],
  ['certificate', { keyPath: '/a' }, { keyPath: '/b' }, 'stays in /a'],
  ['dnfRepository', { key: 'a' }, { key: 'b' }, 'keeps trusting it'],
])('%s warns about the leftovers of an edit', (kind, before, params, text) => {
  expect(providers[kind].warningsAboutEdit?.(before, params, undefined)).toEqual([expect.stringContaining(text)]);
  expect(providers[kind].warningsAboutEdit?.(params, params, undefined)).toEqual([]);
});

test('group warns that files keep its old ID', async () => {
  expect(await affects('group', { name: 'a', gid: 901 }, {}, { gid: 900 })).toEqual([expect.stringContaining('900')]);
  expect(await affects('group', { name: 'a', gid: 901 }, {})).toEqual([]);
});

test('timezone warns if cron is running', async () => {
  const [declared, state] = [{ zone: 'Asia/Tokyo' }, { zone: 'UTC' }];
  expect(await affects('timezone', declared, { files: { '/run/crond.pid': '7' } }, state)).toHaveLength(1);
  expect(await affects('timezone', declared, {}, state)).toEqual([]);
});

test('file warns if its format ignores the sections of the file', async () => {
  const declared = { path: '/srv/a', format: 'equals', keys: { x: '1' } };
  expect(await affects('file', declared, { files: { '/srv/a': '[a]\n[b]\n' } })).toEqual([
    expect.stringContaining('ignores [sections]'),
  ]);
  expect(await affects('file', declared, { files: { '/srv/a': '[a]\n' } })).toEqual([]);
});
