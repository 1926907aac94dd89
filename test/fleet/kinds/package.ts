import { formatChanges, type KindsHost, resource } from './kinds-host.ts';
import { offerPackages, REPOSITORY, type TinyPackage } from './tiny-packages.ts';

const PACKAGES: readonly TinyPackage[] = [
  { name: 'kinds-demo', version: '1.0' },
  { name: 'kinds-demo', version: '2.0' },
  { name: 'kinds-slow', version: '1.0', scripts: { preinst: 'sleep 4' } },
  { name: 'kinds-other', version: '1.0' },
  { name: 'kinds-whole', version: '1.0', recommends: 'kinds-extra' },
  { name: 'kinds-extra', version: '1.0' },
  { name: 'kinds-asks', version: '1.0', scripts: { postinst: 'set -e\nread answer </dev/tty' } },
  ...['a', 'b', 'c', 'd'].map((name) => ({ name: `kinds-${name}`, version: '1.0' })),
  {
    name: 'kinds-broken',
    version: '1.0',
    scripts: { postinst: 'test -e /srv/mended || { echo "there is no database" >&2; exit 3; }' },
  },
];

/** Defines the tests for packages: versions, holds, the dpkg lock and broken installations. */
export function packageClaims(getHost: () => KindsHost): void {
  beforeAll(() => offerPackages(getHost().host, PACKAGES));

  test('pins and holds a version', async () => {
    const pkg = resource('package', { name: 'kinds-demo', version: '1.0', hold: true });
    expect(await getHost().settles([pkg], 'apt-mark unhold kinds-demo; apt-get install -y kinds-demo=2.0')).toEqual([
      'package:kinds-demo version: "2.0" → "1.0"',
      'package:kinds-demo hold: false → true',
    ]);
    expect(await getHost().sh('dpkg -l kinds-demo | tail -1')).toMatch(/^hi +kinds-demo +1\.0 /);
  });

  test("an unknown package fails with a clear message and apt's last lines", async () => {
    const { fault } = await getHost().apply(resource('package', { name: 'no-such-package' }));
    expect(fault).toMatchObject({
      code: 'package_not_found',
      message: 'installing no-such-package failed: apt cannot find the package or version: no-such-package.',
      lastLines: expect.arrayContaining(['E: Unable to locate package no-such-package']),
    });
  });

  test('installs adjacent packages in one transaction, with an outcome for each', async () => {
    const pkgs = ['a', 'b', 'kinds-demo', 'c'].map((name) =>
      resource('package', { name: name.length === 1 ? `kinds-${name}` : name }),
    );
    const before = await getHost().sh('grep -c ^Commandline: /var/log/apt/history.log');
    const result = await getHost().apply(...pkgs);
    expect(result).toMatchObject({ outcome: 'changed', counts: { ok: 1, changed: 3 } });
    expect(result.settled.map(({ change }) => change.key)).toEqual(['kinds-a', 'kinds-b', 'kinds-c']);
    expect(Number(await getHost().sh('grep -c ^Commandline: /var/log/apt/history.log'))).toBe(Number(before) + 1);
    await getHost().isSettled(pkgs);
  });

  test('names the unknown package in a batch and installs none of the others', async () => {
    const pkgs = ['kinds-d', 'no-such-package'].map((name) => resource('package', { name }));
    const { settled, counts } = await getHost().apply(...pkgs);
    expect(settled.map(({ change, outcome }) => `${outcome} ${change.key}`)).toEqual(['failed no-such-package']);
    expect(counts).toMatchObject({ ok: 0, changed: 0, failed: 1, skipped: 1 });
    expect(await getHost().sh('dpkg -l kinds-d 2>/dev/null | grep -c ^ii')).toBe('0');
  });

  test('upgrades to the newest version and removes an absent package', async () => {
    const pkgs = [
      resource('package', { name: 'kinds-demo', newest: true, hold: false }),
      resource('package', { name: 'kinds-a', absent: true }),
    ];
    const drift = 'apt-get install -y --allow-downgrades kinds-demo=1.0 kinds-a';
    expect(await getHost().settles(pkgs, drift)).toEqual([
      'package:kinds-demo newer: "2.0" → null',
      'package:kinds-a installed: "1.0" → null',
    ]);
    expect(await getHost().sh("dpkg -l kinds-demo kinds-a 2>/dev/null | grep ^ii | awk '{print $2, $3}'")).toBe(
      'kinds-demo 2.0',
    );
  });

  test('upgrades a package below atLeast, and fails if apt has no such version', async () => {
    const demo = (atLeast: string) => resource('package', { name: 'kinds-demo', atLeast, hold: false });
    await getHost().sh('apt-get install -y --allow-downgrades kinds-demo=1.0');
    expect((await getHost().apply(demo('1.5'))).outcome).toBe('changed');
    expect((await getHost().apply(demo('2.1'))).fault).toMatchObject({
      code: 'package_old',
      message: 'installing kinds-demo failed: apt has kinds-demo 2.0, and 2.1 or later is needed.',
    });
    expect(await getHost().sh("dpkg -l kinds-demo | awk '/^ii/ { print $3 }'")).toBe('2.0');
  });

  test('installs recommended packages only on request', async () => {
    const whole = (recommends: boolean) => resource('package', { name: 'kinds-whole', recommends });
    const extra = 'dpkg -l kinds-extra 2>/dev/null | grep -c ^ii';
    await getHost().apply(whole(false));
    expect(await getHost().sh(extra)).toBe('0');
    await getHost().sh('apt-get remove -y kinds-whole');
    await getHost().apply(whole(true));
    expect(await getHost().sh(extra)).toBe('1');
  });

  test('a maintainer script that prompts on a terminal fails immediately, with a hint', async () => {
    const { fault } = await getHost().apply(resource('package', { name: 'kinds-asks' }));
    expect(fault).toMatchObject({ hint: expect.stringContaining('prompts for input') });
    await getHost().sh('dpkg --purge --force-remove-reinstreq kinds-asks');
  });

  test('waits while another program holds the dpkg lock', async () => {
    await getHost().sh(`systemd-run -q --unit=other-dpkg dpkg -i ${REPOSITORY}/kinds-slow_1.0_all.deb`);
    await getHost().until('pgrep -f "^sleep 4$"');
    expect((await getHost().apply(resource('package', { name: 'kinds-other' }))).outcome).toBe('changed');
    expect(await getHost().sh('dpkg -l kinds-slow kinds-other | grep -c ^ii')).toBe('2');
  });

  test('a broken installation reports its cause, and completes once that is fixed', async () => {
    const pkg = resource('package', { name: 'kinds-broken' });
    expect((await getHost().apply(pkg)).fault).toMatchObject({
      code: 'command_failed',
      lastLines: expect.arrayContaining(['there is no database']),
    });
    expect((await getHost().apply(pkg)).fault).toMatchObject({ hint: expect.stringContaining('dpkg --audit') });
    const beside = await getHost().apply(resource('package', { name: 'kinds-d' }), pkg);
    expect(beside.fault?.message).toContain('an interrupted installation could not be completed');
    await getHost().sh('touch /srv/mended');
    expect(formatChanges((await getHost().plan(pkg)).changes)).toEqual([
      'package:kinds-broken status: "half-configured" → "installed"',
    ]);
    expect((await getHost().apply(pkg)).outcome).toBe('changed');
    await getHost().isSettled([pkg]);
  });
}
