import { kinds } from '@rolecall/resources';
import { pendingRestarts } from '@rolecall/resources/pending-restarts';
import { AptSandbox } from '../../testing/apt-sandbox.ts';
import {
  applyPackages,
  pkg,
  planPackages,
  rollbackOf,
  type Unbound,
  unbound,
  updates,
} from '../../testing/package-runs.ts';

let apt: AptSandbox;
beforeEach(() => {
  apt = new AptSandbox();
});
afterEach(() => apt.remove());

/** Plans, applies under that plan, and checks that both report the same steps. */
async function converge(resources: readonly Unbound[]) {
  const { steps, warnings } = await planPackages(apt.host, resources);
  const applied = await applyPackages(apt.host, resources, { declared: [], planned: steps });
  expect({ fault: applied.fault, steps: applied.steps }).toEqual({ fault: undefined, steps });
  return { ...applied, warnings };
}

describe('a half-installed package', () => {
  beforeEach(() => {
    apt.publish(['lib 1', 'app 1; Depends: lib']);
    apt.install('app');
  });

  test('is reinstalled, and updates warn about it until then', async () => {
    apt.setStatus('app', 'install reinstreq half-installed');
    expect((await planPackages(apt.host, [updates('all')])).warnings).toEqual([
      expect.stringContaining('Not completely installed: app (half-installed)'),
    ]);
    expect(await converge([pkg('app')])).toMatchObject({ steps: ['install app 1'], warnings: [] });
    expect(apt.installed()).toEqual(['app 1', 'lib 1']);
  });

  test('is reinstalled if a declared package depends on it', async () => {
    apt.setStatus('lib', 'install reinstreq half-installed');
    apt.setStatus('app', 'install ok unpacked');
    expect((await converge([pkg('app')])).steps).toEqual(['install lib 1']);
    expect([apt.installed(), apt.exec('apt-mark', 'showauto')]).toEqual([['app 1', 'lib 1'], 'lib\n']);
  });

  test('is reinstalled at the version that another role pins', async () => {
    apt.publish(['lib 2', 'other 1']);
    apt.setStatus('lib', 'install reinstreq half-installed');
    const { fault } = await applyPackages(apt.host, [pkg('other')], { declared: [{ name: 'lib', version: '1' }] });
    expect([fault, apt.installed()]).toEqual([undefined, ['app 1', 'lib 1', 'other 1']]);
  });

  test('is left alone if the interrupted run also left dependencies missing', async () => {
    apt.publish(['extra 1', 'tool 1; Depends: extra, lib']);
    apt.exec('dpkg', '--unpack', `${apt.root}/repositories/demo/tool_1.deb`);
    apt.setStatus('lib', 'install reinstreq half-installed');
    const { fault } = await applyPackages(apt.host, [pkg('tool')]);
    expect(fault).toMatchObject({ hint: expect.stringContaining('broken dependencies') });
    expect(apt.installed()).toEqual(['app 1']);
  });

  test('can be removed', async () => {
    apt.setStatus('app', 'install reinstreq half-installed');
    expect((await converge([pkg('app', { absent: true })])).steps).toEqual(['remove app']);
    expect(apt.exec('dpkg', '--audit')).toBe('');
  });
});

test('a batch in which dpkg is killed repairs the package when it is retried', async () => {
  const marker = `${apt.root}/killed`;
  apt.publish([`cut 1; Test-Preinst: [ -e ${marker} ] || (touch ${marker} && kill -KILL $PPID)`, 'other 1']);
  await converge([pkg('cut'), pkg('other')]);
  expect(apt.started).toContainEqual(expect.stringMatching(/^apt-get install .* --reinstall .* cut/));
  expect(apt.installed()).toEqual(['cut 1', 'other 1']);
});

describe('a package whose postinst fails', () => {
  beforeEach(() => {
    apt.publish(['bad 1; Test-Postinst: exit 1', 'other 1']);
    expect(() => apt.install('bad')).toThrow('post-installation script');
  });

  test('blocks other packages, as the plan warns, until it is declared absent', async () => {
    expect((await planPackages(apt.host, [pkg('other')])).warnings).toEqual([
      expect.stringContaining('Not configured: bad (half-configured)'),
    ]);
    expect((await applyPackages(apt.host, [pkg('other')])).fault?.message).toContain('could not be completed');
    expect((await converge([pkg('bad', { absent: true }), pkg('other')])).warnings).toEqual([]);
    expect([apt.installed(), apt.exec('dpkg', '--audit')]).toEqual([['other 1'], '']);
  });

  test('can be upgraded to a version that works', async () => {
    apt.publish(['bad 2']);
    await converge([pkg('bad', { version: '2' })]);
    expect(apt.installed()).toEqual(['bad 2']);
  });
});

test('a declared dependency is marked as manually installed, without a restart or a drain', async () => {
  apt.publish(['lib 1', 'app 1; Depends: lib']);
  apt.install('app');
  const listener = unbound(
    'service',
    'app',
    {},
    {
      ...pkg('lib').provider,
      want: () => ({ owed: [] }),
      read: async (host) => [{ is: 'present', state: { owed: await pendingRestarts(host, 'app') } }],
      listensTo: () => [{ action: 'restart', because: 'package:lib' }],
    },
  );
  const { changes } = await planPackages(apt.host, [pkg('lib'), listener]);
  expect(changes.map((change) => [change.key, kinds.package.disturbs?.(change)])).toEqual([['lib', undefined]]);
  expect((await applyPackages(apt.host, [pkg('lib'), listener])).restarts).toEqual([]);
  expect(apt.exec('apt-mark', 'showauto')).toBe('');
  apt.started.length = 0;
  expect([(await planPackages(apt.host, [pkg('lib')])).changes, apt.started]).toEqual([[], []]);
});

test.each([
  ['is reported', [], undefined],
  ['fails the apply if it is declared', [{ name: 'old' }], expect.stringContaining('dpkg removed old')],
])('a package that loses all of its files to another one %s', async (_, declared, message) => {
  apt.publish(['old 1; Test-File: shared', 'new 1; Replaces: old; Test-File: shared']);
  apt.install('old');
  const { steps, fault } = await applyPackages(apt.host, [pkg('new')], { declared });
  expect([steps, fault?.message]).toEqual([['install new 1', 'remove old'], message]);
  expect(apt.installed()).toEqual(['new 1']);
});

test('a virtual name installs its only provider, but a provider never satisfies a real package', async () => {
  apt.publish(['tool 1; Provides: real, client (= 1)', 'real 1']);
  const applied = await converge([pkg('client')]);
  expect(applied.steps).toEqual(['install tool 1']);
  expect((await planPackages(apt.host, [pkg('client'), pkg('real')])).changes).toMatchObject([{ key: 'real' }]);
  expect((await planPackages(apt.host, rollbackOf(applied))).warnings).toEqual([
    expect.stringContaining('not removed: tool'),
  ]);
  const host = { ...apt.host, packageScope: { declared: [{ name: 'client', state: 'present' as const }] } };
  await expect(pkg('tool').provider.remove(host, { name: 'tool' })).rejects.toThrow('provides the declared package');
});
