import type { PackageRules } from '@rolecall/protocol/package-rules';
import { providers } from '@rolecall/resources/providers';
import { AptSandbox } from '../../testing/apt-sandbox.ts';
import { applyPackages, pkg, planPackages, type Unbound, unbound, updates } from '../../testing/package-runs.ts';
import { removalProvider, UNSEEN } from '../leftovers/removal-providers.ts';
import { restoreProvider, type Undoable } from '../snapshots/restore-provider.ts';

let apt: AptSandbox;
beforeEach(() => {
  apt = new AptSandbox();
});
afterEach(() => apt.remove());

const plan = (resources: readonly Unbound[], rules?: PackageRules) => planPackages(apt.host, resources, rules);
const apply = (resources: readonly Unbound[], rules?: PackageRules) => applyPackages(apt.host, resources, rules);

/** Plans, applies under that plan, and checks that both report the same steps. Returns the plan. */
async function converge(resources: readonly Unbound[], declared: PackageRules['declared'] = []) {
  const planned = await plan(resources, { declared });
  expect(planned).toMatchObject({ fault: undefined, unknown: [] });
  const applied = await apply(resources, { declared, planned: planned.steps });
  expect({ fault: applied.fault, steps: applied.steps }).toEqual({ fault: undefined, steps: planned.steps });
  return planned;
}

/** Checks that the plan predicts a failure, and that the apply stops with it and changes nothing. */
async function expectRefusal(resources: readonly Unbound[], reason: string, declared: PackageRules['declared'] = []) {
  const before = apt.installed();
  const planned = await plan(resources, { declared });
  expect(planned.warnings).toEqual([expect.stringContaining(reason)]);
  expect((await apply(resources, { declared })).fault?.message).toContain(reason);
  expect(apt.installed()).toEqual(before);
  return planned;
}

/** An unchanged resource that keeps its neighbours from being written together. */
const gap = unbound('file', '/etc/motd', {}, { ...UNSEEN, want: () => ({}) });
const leftover = (name: string): Unbound => ({
  ...pkg(name),
  provider: removalProvider(providers.package),
  instead: { do: 'remove' },
});

describe('a package that conflicts with an installed one', () => {
  beforeEach(() => {
    apt.publish(['old 1', 'app 1; Depends: old', 'new 1; Conflicts: old', 'other 1']);
    apt.install('app');
  });

  test('is refused, along with its batch, and the plan names it and the removals', async () => {
    const planned = await expectRefusal([pkg('new'), pkg('other')], 'it would also remove app, old');
    expect(planned.steps).toEqual(['install new 1', 'install other 1', 'remove app', 'remove old']);
    expect(planned.warnings[0]).toMatch(/^new: /);
  });

  test('needs consent for every removal, and cannot replace a declared package', async () => {
    await expectRefusal([pkg('new', { replaces: ['old'] })], 'it would also remove app');
    const replacing = pkg('new', { replaces: ['old', 'app'] });
    await expectRefusal([pkg('app'), replacing], 'it would remove app, which a role on this host declares');
    await expectRefusal([replacing], 'which a role on this host declares', [{ name: 'old' }]);
  });

  test('replaces the listed packages, and a rollback reinstalls them', async () => {
    const replacing = pkg('new', { replaces: ['old', 'app'] });
    const provider = providers.package as Undoable;
    const prior = await provider.capture(apt.host, replacing.resource.params);
    await converge([replacing]);
    expect(apt.installed()).toEqual(['new 1']);
    const instead = { do: 'restore', there: false, made: false } as const;
    const undone = await converge([{ ...replacing, provider: restoreProvider(provider, prior, 'new'), instead }]);
    expect(undone.steps).toEqual(['install app 1', 'install old 1', 'remove new']);
    expect(apt.installed()).toEqual(['app 1', 'old 1']);
  });

  test('may remove packages that are declared absent or are leaving the site', async () => {
    await converge([pkg('new'), gap, pkg('old', { absent: true }), leftover('app')]);
    expect(apt.installed()).toEqual(['new 1']);
  });

  test('is not removed from under its dependents, unless they go too', async () => {
    await expectRefusal([pkg('old', { absent: true })], 'it would also remove app');
    await converge([leftover('old'), leftover('app')]);
    expect(apt.installed()).toEqual([]);
  });

  test('is reported as needed unless its dependents are removed too', async () => {
    const neededBy = (...names: string[]) =>
      providers.package.neededBy?.(
        apt.host,
        names.map((name) => ({ name, start: true })),
      );
    expect(await neededBy('old', 'app')).toEqual([undefined, undefined]);
    expect(await neededBy('old', 'unknown')).toEqual(['removing it would also remove app', undefined]);
  });

  test('stays if it leaves the site but another role declares it', async () => {
    const { changes } = await converge([leftover('app')], [{ name: 'app' }]);
    expect(changes).toMatchObject([{ action: 'keep', reason: expect.stringContaining('another role') }]);
    expect(apt.installed()).toContain('app 1');
  });
});

describe('versions that depend on each other', () => {
  beforeEach(() => apt.publish(['db 1', 'db 2', 'tools 1; Depends: db (= 1)', 'tools 2; Depends: db (= 2)']));

  test('a downgrade does not remove a dependent, and includes a dependent that is pinned too', async () => {
    apt.install('tools');
    await expectRefusal([pkg('db', { version: '1' })], 'it would also remove tools');
    const { steps } = await converge([pkg('tools', { version: '1' }), gap, pkg('db', { version: '1' })]);
    expect(steps).toEqual(['downgrade db 1', 'downgrade tools 1']);
    expect(apt.installed()).toEqual(['db 1', 'tools 1']);
  });

  test('an installation does not upgrade a package that another role pins', async () => {
    apt.install('db=1');
    await expectRefusal([pkg('tools')], 'it needs another version of db', [{ name: 'db', version: '1' }]);
  });

  test('a managed hold survives both a refusal and a change of version', async () => {
    apt.install('tools');
    apt.exec('apt-mark', 'hold', 'db');
    await expectRefusal([pkg('db', { version: '1', hold: true })], 'it would also remove tools');
    expect(apt.exec('apt-mark', 'showhold')).toBe('db\n');
    await converge([pkg('db', { version: '1', hold: true }), pkg('tools', { version: '1' })]);
    expect([apt.installed(), apt.exec('apt-mark', 'showhold')]).toEqual([['db 1', 'tools 1'], 'db\n']);
  });

  test('overriding one hold does not override another', async () => {
    apt.install('db=1', 'tools=1');
    apt.exec('apt-mark', 'hold', 'db', 'tools');
    await expectRefusal([pkg('tools', { version: '2', hold: true })], 'it would change db, which is on hold');
  });
});

describe('the plan', () => {
  test('lists each dependency once, under the batch that installs it', async () => {
    apt.publish(['aa 1; Depends: lib; Recommends: doc', 'bb 1; Depends: lib; Recommends: extra, unwanted', 'lib 1']);
    apt.publish(['doc 1', 'extra 1', 'unwanted 1']);
    const { steps } = await converge([
      pkg('aa'),
      gap,
      pkg('bb', { recommends: true }),
      gap,
      pkg('unwanted', { absent: true }),
    ]);
    expect(steps).toEqual(['install aa 1', 'install bb 1', 'install extra 1', 'install lib 1']);
    expect(apt.installed()).toEqual(['aa 1', 'bb 1', 'extra 1', 'lib 1']);
  });

  test('binds the apply, which stops if the lists have changed since', async () => {
    apt.publish(['app 1']);
    const { steps } = await plan([pkg('app')]);
    apt.publish(['app 2; Depends: lib', 'lib 1']);
    const { fault } = await apply([pkg('app')], { declared: [], planned: steps });
    expect(fault).toMatchObject({
      code: 'package_unplanned',
      message: expect.stringContaining('install app 2, install lib 1'),
    });
    expect(apt.installed()).toEqual([]);
  });

  test('marks a transaction as unknown after a new repository, and the apply still removes nothing', async () => {
    apt.publish(['old 1']);
    apt.install('old');
    const planned = await plan([
      unbound('aptRepository', 'vendor', {}, UNSEEN),
      pkg('new'),
      pkg('old', { newest: true }),
    ]);
    expect(planned).toMatchObject({ steps: [], unknown: ['aptRepository vendor is applied first'] });
    expect(planned.warnings).toEqual([expect.stringMatching(/^old: the apply may find updates/)]);
    apt.publish(['new 1; Conflicts: old', 'harmless 1'], 'vendor');
    const rules = { declared: [], planned: [], unknownFrom: 0 };
    expect((await apply([pkg('new')], rules)).fault?.message).toContain('it would also remove old');
    expect((await apply([pkg('harmless')], rules)).steps).toEqual(['install harmless 1']);
  });

  test("is not extended by the host's autoremove setting, or by a name that apt could read as a pattern", async () => {
    apt.publish(['orphan 1', 'app 1', 'lib2x1 1']);
    apt.install('orphan');
    apt.exec('apt-mark', 'auto', 'orphan');
    apt.write('etc/apt/apt.conf.d/50auto', 'APT::Get::AutomaticRemove "true";\n');
    expect((await converge([pkg('app')])).steps).toEqual(['install app 1']);
    expect((await apply([pkg('lib2.1')])).fault?.code).toBe('package_not_found');
    expect(apt.installed()).toEqual(['app 1', 'orphan 1']);
  });

  test('starts no program if no package differs', async () => {
    apt.publish(['app 1']);
    apt.install('app');
    expect((await plan([pkg('app', { version: '1' }), pkg('gone', { absent: true })])).changes).toEqual([]);
    expect(apt.started).toEqual([]);
  });
});

describe('updates', () => {
  test('leave pinned packages alone, and name each held-back update with its reason', async () => {
    apt.publish(['db 1', 'tools 1; Depends: db (= 1)', 'held 1', 'rival 1', 'old 1', 'slow 1', 'free 1']);
    apt.install('tools', 'held', 'rival', 'old', 'slow', 'free');
    apt.exec('apt-mark', 'hold', 'held');
    apt.write('etc/apt/apt.conf.d/50phased', 'APT::Get::Never-Include-Phased-Updates "true";\n');
    apt.publish(['db 2', 'tools 2; Depends: db (= 2)', 'held 2', 'rival 2; Conflicts: old', 'free 2; Depends: lib']);
    apt.publish(['lib 1', 'slow 2; Phased-Update-Percentage: 10']);
    const { steps, warnings } = await converge([updates('all', ['db'])]);
    expect(steps).toEqual(['install lib 1', 'upgrade free 2']);
    expect(warnings).toEqual([
      'all: held back (pinned or excluded by the site): db 1 → 2',
      'all: held back (on hold): held 1 → 2',
      'all: held back (needs a removal, or a package that is held back or unavailable): rival 1 → 2',
      'all: held back (phased update that has not reached this host): slow 1 → 2',
      'all: held back (needs a change to a pinned or excluded package: db): tools 1 → 2',
    ]);
    expect(apt.installed()).toEqual(['db 1', 'free 2', 'held 1', 'lib 1', 'old 1', 'rival 1', 'slow 1', 'tools 1']);
    expect(apt.exec('apt-mark', 'showauto')).toBe('db\nlib\n');
    apt.exec('apt-mark', 'manual', 'db');
    expect(await plan([pkg('db', { version: '1' }), updates('all')])).toMatchObject({ changes: [], warnings });
  });

  test('install a security fix that a later version supersedes, and no unrelated update', async () => {
    apt.publish(['lib 1.0', 'app 1; Depends: lib (= 1.0)', 'unrelated 1', 'db 1']);
    apt.install('app', 'unrelated', 'db');
    apt.publish(['lib 1.1', 'db 2'], 'demo-security');
    apt.publish(['lib 1.2', 'app 2; Depends: lib (= 1.2)', 'unrelated 2']);
    const { steps, warnings } = await converge([updates('security')], [{ name: 'db', version: '1' }]);
    expect(steps).toEqual(['upgrade app 2', 'upgrade lib 1.2']);
    expect(warnings).toEqual(['security: held back (pinned or excluded by the site): db 1 → 2 (security fix)']);
    expect(apt.installed()).toEqual(['app 2', 'db 1', 'lib 1.2', 'unrelated 1']);
    expect(apt.exec('apt-mark', 'showauto')).toBe('lib\n');
  });

  test('stop if more have appeared since the plan', async () => {
    apt.publish(['aa 1', 'bb 1', 'aa 2']);
    apt.install('aa=1', 'bb');
    const { steps } = await plan([updates('all')]);
    apt.publish(['bb 2']);
    expect((await apply([updates('all')], { declared: [], planned: steps })).fault?.code).toBe('package_unplanned');
    expect(apt.installed()).toEqual(['aa 1', 'bb 1']);
  });

  test('are reported as unknown if the lists were never fetched', async () => {
    expect((await plan([updates('all')])).warnings).toEqual([expect.stringContaining('never fetched')]);
  });
});
