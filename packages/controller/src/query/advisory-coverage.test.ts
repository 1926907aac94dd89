import type { Facts, HostId, HostName, Sha256 } from '@rolecall/protocol';
import type { AffectedPackage } from '@rolecall/protocol/api/vulnerabilities';
import { FOREIGN_SOURCES } from '@rolecall/protocol/source-markers';
import type { SourcePackage } from '@rolecall/protocol/source-packages';
import { commit } from '../store/core/commit.ts';
import { putAdvisories, recordFeed } from '../store/facts/advisories.ts';
import { putFacts } from '../store/facts/facts.ts';
import { putSources } from '../store/facts/source-packages.ts';
import { enrolHost } from '../store/hosts/hosts.ts';
import { openSqlite } from '../store/sqlite/engine.ts';
import { findVulnerabilities } from './vulnerabilities.ts';

const [HOST, HASH, CVE, RELEASE] = ['a' as HostName, 'hash' as Sha256, 'CVE-2026-1', 'ubuntu:22.04'];
const CLEAR = { findings: [], unknown: [] };

const unknown = (why: string) => ({ findings: [], unknown: [{ why: expect.stringContaining(why) }] });
const source = (name: string, version: string, ...binaries: string[]) => ({ name, versions: [version], binaries });
const foreign = (...names: string[]) => source(FOREIGN_SOURCES, '0', ...names);
const kernel = (name: string, abi: string, ...others: string[]) =>
  source(name, `${abi}.1`, `linux-image-${abi}-generic`, ...others);
const running = (installed: SourcePackage) => ({ ...installed, kernel: installed.versions.join() });
const entry = (name: string, fixed?: string): AffectedPackage => ({
  release: RELEASE,
  name,
  ranges: [[{ introduced: '0' }, ...(fixed ? [{ fixed }] : [])]],
  versions: [],
});

/** Returns the report for one CVE, and the full report. */
async function reportsOn(release: string, installed: SourcePackage[], ...affected: AffectedPackage[]) {
  const [id, version] = release.split(':');
  const database = await openSqlite(':memory:');
  try {
    await commit(
      database,
      enrolHost(HOST, {}, { id: 'id' as HostId, serial: '1', notAfter: 0, sealingKey: '' }),
      putFacts(HOST, HASH, { os: { id, version } } as Facts),
      putSources(HOST, HASH, installed),
      putAdvisories([{ id: CVE, modified: 1, cves: [CVE], affected }]),
      recordFeed(release, Date.now()),
    );
    return [await findVulnerabilities(database, [HOST], CVE), await findVulnerabilities(database, [HOST])];
  } finally {
    await database.close();
  }
}
const reports = reportsOn.bind(null, RELEASE);
const both = (report: object) => [report, report];

test("a higher epoch clears only the distribution's own package", async () => {
  const [redis, fix] = [source('redis', '6:7.0.12-1rl1'), entry('redis', '5:7.0.15-1')];
  expect(await reports([redis, foreign('redis')], fix)).toMatchObject(both(unknown('release: redis')));
  expect(await reports([redis], fix)).toMatchObject(both(unknown('origin')));
  expect(await reports([redis, foreign()], fix)).toMatchObject(both(CLEAR));
});

test("a vendor's package is unknown for a similar name in any release, and a warning otherwise", async () => {
  const installed = [source('docker-ce', '5:27'), foreign('docker-ce')];
  const elsewhere = { ...entry('docker.io', '26'), release: 'ubuntu:24.04' };
  expect(await reports(installed, elsewhere)).toMatchObject(both(unknown('docker-ce')));
  expect(await reports(installed, entry('curl'))).toMatchObject([
    { ...CLEAR, warnings: [expect.stringContaining('docker-ce')] },
    unknown('docker-ce'),
  ]);
});

test("a vendor's package is unknown under the distribution's source name too", async () => {
  const installed = [source('podman', '4.0.0'), foreign('podman', 'libpod')];
  expect(await reports(installed, entry('libpod', '5'))).toMatchObject(both(unknown('libpod')));
});

test('warns that the kernel of a container was not checked', async () => {
  const [container] = await reports([foreign()], entry('linux', '6.8.0-2.1'));
  expect(container).toMatchObject({ ...CLEAR, warnings: [expect.stringContaining('kernel of a container')] });
  const [machine] = await reports([running(kernel('linux', '6.8.0-2')), foreign()], entry('linux', '6.8.0-2.1'));
  expect(machine).not.toHaveProperty('warnings');
});

test('warns of the kernel of a container in the RHEL family too', async () => {
  const fix = { ...entry('kernel', '5.14.0-2.el9'), release: 'almalinux:9' };
  const [container] = await reportsOn(fix.release, [foreign()], fix);
  expect(container).toMatchObject({ ...CLEAR, warnings: [expect.stringContaining('kernel of a container')] });
  const [machine] = await reportsOn(fix.release, [running(source('kernel', '5.14.0-2.el9')), foreign()], fix);
  expect(machine).toEqual({ ...CLEAR, hostGroups: [] });
});

test('without origins, a similar name is unknown, and any other answer has a warning', async () => {
  const installed = [source('docker-ce', '5:27')];
  expect(await reports(installed, entry('docker.io', '26'))).toMatchObject(both(unknown('origin')));
  const [report] = await reports(installed, entry('curl'));
  expect(report).toMatchObject({ ...CLEAR, warnings: [expect.stringContaining('origin')] });
});

test('a FIPS kernel is unknown, except for a CVE in another package', async () => {
  const installed = [running(kernel('linux-fips', '5.15.0-9')), foreign()];
  expect(await reports(installed, entry('linux', '5.15.0-10.1'))).toMatchObject(both(unknown('linux-fips')));
  expect(await reports(installed, entry('curl'))).toMatchObject([CLEAR, unknown('linux-fips')]);
});

test('a withdrawn record does not clear a release that it omits', async () => {
  const [report] = await reports([foreign()], { ...entry('curl'), release: 'ubuntu:18.04', withdrawn: true });
  expect(report).toMatchObject(unknown('no longer updated'));
});

test.each([
  ['linux-aws-6.5', 'linux-aws-6.8', 'linux-image-aws'],
  ['linux-hwe-6.5', 'linux-hwe-6.8', 'linux-image-generic-hwe-22.04'],
  ['linux', 'linux-hwe-6.8', 'linux-image-generic-hwe-22.04'],
])('follows an upgrade from %s to %s', async (from, to, metapackage) => {
  const check = (...kernels: SourcePackage[]) => reports([...kernels, foreign()], entry(from), entry(to, '6.8.0-2.1'));
  const only = (finding: object) => both({ findings: [finding], unknown: [] });
  const [old, next] = [kernel(from, '6.5.0-1'), kernel(to, '6.8.0-2', metapackage)];
  expect(await check(running(old))).toMatchObject(only({ state: 'no-fix' }));
  expect(await check(running(kernel(from, '6.5.0-1', metapackage)))).toMatchObject(
    only({ state: 'fix-available', fixed: '6.8.0-2.1', binaries: expect.arrayContaining([metapackage]) }),
  );
  expect(await check(running(old), kernel(to, '6.8.0-1'))).toMatchObject(only({ state: 'fix-available', package: to }));
  expect(await check(running(old), next)).toMatchObject(only({ state: 'restart-needed' }));
  expect(await check(old, running(next))).toMatchObject(both(CLEAR));
});

test('shows the severity, and that a fix needs Ubuntu Pro unless there is a free one', async () => {
  const pro = { ...entry('xrdp', '2+esm1'), needsPro: true, severity: 'high' } as const;
  const check = (version: string, free?: string) =>
    reports([source('xrdp', version), foreign()], entry('xrdp', free), pro);
  expect(await check('1')).toMatchObject(both({ findings: [{ fixed: '2+esm1', needsPro: true, severity: 'high' }] }));
  expect(await check('1', '3')).toMatchObject(both({ findings: [{ fixed: '3', needsPro: false }] }));
  expect(await check('2+esm1')).toMatchObject(both(CLEAR));
});

test.each([
  ['python3-jinja2', true],
  ['liblog4j2-java', true],
  ['libssl3', false],
])('a fix in %s warns that running programs were not checked: %s', async (binary, isWarned) => {
  const [report] = await reports([source('library', '2', binary), foreign()], entry('library', '2'));
  expect(report?.warnings).toEqual(isWarned ? [expect.stringContaining('interpreted code of library')] : undefined);
});
