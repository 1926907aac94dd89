import type { LabHost } from '../lab/lab.ts';
import { type Fleet, out, startFleet, until } from './harness/fleet.ts';
import { failureOf, outputOf, runIn } from './harness/one-role.ts';
import { InlineSite } from './rhel/inline-site.ts';
import { advisoryFor, buildRepository, KEY_FILE, streamsOf, type TinyRpm } from './rhel/rpms.ts';

/** Manages packages with the real dnf and rpm. The tests build on each other. */
const site = new InlineSite('el-1');
let fleet: Fleet;
let host: LabHost;

const versionsOf = (name: string, versions: readonly string[], ...tags: string[]): TinyRpm[] =>
  versions.map((version) => ({ name, version, tags }));
const PACKAGES: readonly TinyRpm[] = [
  ...versionsOf('tiny-app', ['1', '2', '3'], 'Requires: tiny-Lib_x', 'Recommends: tiny-extra'),
  ...versionsOf('tiny-Lib_x', ['1.0a'], 'Epoch: 2'),
  ...versionsOf('tiny-extra', ['1', '2']),
  ...versionsOf('tiny-ssl', ['1', '2']),
  ...versionsOf('tiny-rival', ['1'], 'Conflicts: tiny-ssl'),
  ...versionsOf('tiny-stream', ['1', '2']),
  ...versionsOf('tiny-old', ['1']),
  ...versionsOf('tiny-renamed', ['2'], 'Obsoletes: tiny-old < 2'),
  ...versionsOf('kmod-tiny', ['1', '2', '3', '4'], 'Provides: installonlypkg(kernel-module)'),
  { name: 'tiny-broken', version: '1', post: 'echo no luck; exit 1' },
];
const REPOSITORY = `sdk.dnfRepository('tiny', { urls: ['http://127.0.0.1:8099/tiny'], keyFile: '${KEY_FILE}' })`;

const siteWith = (resources: string): string => site.with(`${REPOSITORY}, ${resources}`);
const apply = (resources: string) => outputOf(fleet, 'apply', siteWith(resources), '-y');
const failingApply = (resources: string) => failureOf(fleet, 'apply', siteWith(resources), '-y');
const installed = async (...patterns: string[]): Promise<string> =>
  (await out(host, 'rpm', '-qa', '--qf', '%{NAME}-%{VERSION}\\n', ...patterns)).trim().split('\n').sort().join(' ');
const installByHand = (...names: string[]) =>
  out(host, 'rpm', '-i', '--oldpackage', ...names.map((name) => `/srv/rpm/tiny/noarch/${name}-1.el9.noarch.rpm`));
const matches = async (query: string): Promise<boolean> => (await fleet.cli(['hosts', query])).stdout.includes('el-1');

beforeAll(async () => {
  fleet = await startFleet({ hosts: ['el-1'], suite: 'el9' });
  host = fleet.host('el-1');
  const metadata = {
    'updateinfo.xml': advisoryFor({ name: 'tiny-ssl', version: '2' }),
    'modules.yaml': streamsOf('tiny-stream', ['1', '2']),
  };
  await buildRepository(host, 'tiny', PACKAGES, { signed: true, metadata });
  await buildRepository(host, 'unsigned', versionsOf('tiny-unsigned', ['1']));
  await out(
    host,
    'systemd-run',
    '-p',
    'WorkingDirectory=/srv/rpm',
    'sh',
    '-c',
    '/usr/libexec/platform-python -m http.server --bind 127.0.0.1 8099',
  );
  await until(
    'the repository is served',
    async () => (await host.exec(['curl', '-fs', '127.0.0.1:8099'])).exitCode === 0,
  );
}, 1_800_000);
afterAll(async () => {
  site.remove();
  await fleet?.remove();
});

test('a host without dpkg enrolls, and a role for Debian is refused before anything changes', async () => {
  expect((await host.exec(['sh', '-c', 'command -v dpkg || command -v apt-get'])).stdout).toBe('');
  const refusal = await failureOf(fleet, 'apply', site.with("sdk.directory('/srv/first')", { mariadb: '{}' }), '-y');
  expect(refusal).toMatch(/mariadb on el-1: operating system: .*expected: Debian or Ubuntu/);
  expect(await out(host, 'ls', '/srv')).not.toContain('first');
});

test('the plan shows the whole transaction, and the apply installs and locks the version', async () => {
  await apply('');
  expect(await apply("sdk.pkg('tiny-app', { version: '2-1.el9', hold: true })")).toMatch(
    /install: tiny-Lib_x 2:1.0a-1.el9, tiny-app 2-1.el9/,
  );
  await out(host, 'dnf', '-y', 'upgrade', 'tiny-app');
  expect(await installed('tiny-*')).toBe('tiny-Lib_x-1.0a tiny-app-2');
});

test("package facts compare by rpm's rules", async () => {
  // dpkg sorts 1.0a before 1.0.a.
  await until('the version is reported', () => matches('package.tiny-Lib_x = 1.0.a'));
  expect(await matches('package.tiny-Lib_x < 1.0.a')).toBe(false);
});

test('a held package changes only if the site manages the hold, and a rollback restores both', async () => {
  expect(await failingApply("sdk.pkg('tiny-app', { version: '1-1.el9' })")).toContain('dnf versionlock delete');
  const run = runIn(await apply("sdk.pkg('tiny-app', { newest: true, hold: false })"));
  expect(await installed('tiny-app')).toBe('tiny-app-3');
  expect(await out(host, 'dnf', '-q', 'versionlock', 'list')).not.toContain('tiny-app');
  await outputOf(fleet, 'rollback', run, '-y');
  expect(await installed('tiny-app')).toBe('tiny-app-2');
  expect(await out(host, 'dnf', '-q', 'versionlock', 'list')).toContain('tiny-app-0:2-1.el9.*');
});

test('patch installs only security fixes if asked, and otherwise all but the pinned packages', async () => {
  await installByHand('tiny-ssl-1', 'tiny-extra-1', 'tiny-old-1', 'kmod-tiny-1', 'kmod-tiny-2', 'kmod-tiny-3');
  await until('the fix is reported', () => matches('updates.security >= 1'));
  await outputOf(fleet, 'patch', 'el-1', '--security', '-y');
  expect(await installed('tiny-ssl', 'tiny-extra')).toBe('tiny-extra-1 tiny-ssl-2');
  expect(await outputOf(fleet, 'patch', 'el-1', '-y')).toMatch(/Held back .*tiny-app 2-1.el9 → 3-1.el9/);
  expect(await installed('tiny-*')).toBe('tiny-Lib_x-1.0a tiny-app-2 tiny-extra-2 tiny-renamed-2 tiny-ssl-2');
  expect(await installed('kmod-tiny')).toBe('kmod-tiny-2 kmod-tiny-3 kmod-tiny-4');
}, 1_800_000);

test('another package is removed only with permission, and an undeclared one leaves its dependencies', async () => {
  await apply("sdk.pkg('tiny-app', { hold: false })");
  expect(await failingApply("sdk.pkg('tiny-rival')")).toContain('it would also remove tiny-ssl');
  await apply("sdk.pkg('tiny-rival', { replaces: ['tiny-ssl'] }), sdk.pkg('tiny-extra', { absent: true })");
  expect(await installed('tiny-*')).toBe('tiny-Lib_x-1.0a tiny-renamed-2 tiny-rival-1');
});

test('missing metadata is fetched, and a module stream selects the version', async () => {
  await out(host, 'dnf', 'clean', 'all');
  await apply(
    "sdk.pkg('tiny-extra', { atLeast: '2' }), sdk.dnfModule('tiny-stream', { stream: '1' }), sdk.pkg('tiny-stream')",
  );
  expect(await installed('tiny-stream', 'tiny-extra')).toBe('tiny-extra-2 tiny-stream-1');
});

test.each([
  ['an unknown version', "sdk.pkg('tiny-app', { version: '2' })", /Available versions of tiny-app: 3-1.el9, 2-1.el9/],
  ['a failing script', "sdk.pkg('tiny-broken')", /no luck/],
  [
    'an unreachable repository',
    "sdk.dnfRepository('gone', { urls: ['file:///none'], trusted: true })",
    /gone was not added/,
  ],
  [
    'an unsigned package',
    `sdk.dnfRepository('unsigned', { urls: ['file:///srv/rpm/unsigned'], keyFile: '${KEY_FILE}' }), sdk.pkg('tiny-unsigned')`,
    /is not signed/,
  ],
])('%s fails the apply', async (_what, resources, message) => {
  expect(await failingApply(resources)).toMatch(message);
  expect(await installed('tiny-app', 'tiny-unsigned')).toBe('');
  expect(await out(host, 'ls', '/etc/yum.repos.d')).not.toContain('gone');
});

test('the agent can be removed', async () => {
  await outputOf(fleet, 'hosts', 'remove', 'el-1', '-y');
  await until('its files are gone', async () => (await host.exec(['test', '-e', '/opt/rolecall'])).exitCode === 1);
});
