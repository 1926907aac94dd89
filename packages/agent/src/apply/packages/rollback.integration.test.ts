import { AptSandbox } from '../../testing/apt-sandbox.ts';
import { applyPackages, pkg, planPackages, rollbackOf, type Unbound, unbound } from '../../testing/package-runs.ts';
import { UNSEEN } from '../leftovers/removal-providers.ts';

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

/** An unchanged resource that keeps its neighbours from being written together. */
const gap = unbound('file', '/etc/motd', {}, { ...UNSEEN, want: () => ({}) });

describe('a dependency that the run upgraded', () => {
  const upgrade = pkg('app', { version: '2' });

  describe('in lockstep', () => {
    beforeEach(() => {
      apt.publish(['lib 1', 'lib 2', 'app 1; Depends: lib (= 1)', 'app 2; Depends: lib (= 2)', 'other 1']);
      apt.install('app=1', 'lib=1');
      apt.exec('apt-mark', 'auto', 'lib');
    });

    test('returns to its version and keeps its mark, even if another package shared the transaction', async () => {
      const { warnings } = await converge(rollbackOf(await converge([upgrade, pkg('other')])));
      expect([apt.installed(), apt.exec('apt-mark', 'showauto'), warnings]).toEqual([['app 1', 'lib 1'], 'lib\n', []]);
    });

    test('returns to its version although its own resource was written later', async () => {
      await converge(rollbackOf(await converge([upgrade, gap, pkg('lib', { hold: true })])));
      expect([apt.installed(), apt.exec('apt-mark', 'showhold')]).toEqual([['app 1', 'lib 1'], '']);
    });

    test('does not take along a package that was installed since', async () => {
      const rollback = rollbackOf(await converge([upgrade]));
      apt.publish(['plugin 1; Depends: app (>= 2)']);
      apt.install('plugin');
      expect((await applyPackages(apt.host, rollback)).fault).toMatchObject({
        message: expect.stringContaining('it would also remove plugin'),
        hint: expect.stringContaining('roll back again'),
      });
      expect(apt.installed()).toEqual(['app 2', 'lib 2', 'plugin 1']);
    });
  });

  describe('beyond what the old version needs', () => {
    let rollback: readonly Unbound[];
    beforeEach(async () => {
      apt.publish(['lib 1', 'lib 2', 'app 1; Depends: lib', 'app 2; Depends: lib (>= 2), extra', 'extra 1']);
      apt.install('app=1', 'lib=1');
      rollback = rollbackOf(await converge([upgrade]));
    });

    test('returns to its version, unless another role pins it', async () => {
      const pinned = await planPackages(apt.host, rollback, { declared: [{ name: 'lib', version: '2' }] });
      expect(pinned).toMatchObject({ steps: ['downgrade app 1'], warnings: [expect.stringContaining('not restored')] });
      await converge(rollback);
      expect(apt.installed()).toEqual(['app 1', 'extra 1', 'lib 1']);
    });

    test('stays with a warning if its version is gone, and stops a plan that promised it', async () => {
      const { steps } = await planPackages(apt.host, rollback);
      apt.withdraw('lib_1.deb');
      expect((await applyPackages(apt.host, rollback, { declared: [], planned: steps })).outcome).toBe('failed');
      expect((await converge(rollback)).warnings).toEqual([
        expect.stringContaining('not restored: lib 1 (stays at 2)'),
      ]);
      expect(apt.installed()).toEqual(['app 1', 'extra 1', 'lib 2']);
    });

    test('stays with a warning if a newer package needs it', async () => {
      apt.publish(['tool 1; Depends: lib (>= 2)']);
      apt.install('tool');
      expect((await converge(rollback)).warnings).toEqual([expect.stringContaining('not restored: lib 1')]);
      expect(apt.installed()).toEqual(['app 1', 'extra 1', 'lib 2', 'tool 1']);
    });
  });
});

test('a package that was removed before its own resource was reached comes back', async () => {
  apt.publish(['lib 1', 'app 1; Depends: lib']);
  apt.install('app');
  await converge(rollbackOf(await converge([pkg('lib', { absent: true }), gap, pkg('app', { absent: true })])));
  expect([apt.installed(), apt.exec('apt-mark', 'showauto')]).toEqual([['app 1', 'lib 1'], 'lib\n']);
});

test('replaced packages come back with their versions and marks', async () => {
  apt.publish(['old 1', 'app 1; Depends: old', 'new 1; Conflicts: old']);
  apt.install('app');
  const applied = await converge([pkg('new', { replaces: ['old', 'app'] })]);
  apt.publish(['old 2']);
  await converge(rollbackOf(applied));
  expect([apt.installed(), apt.exec('apt-mark', 'showauto')]).toEqual([['app 1', 'old 1'], 'old\n']);
});

test('a package that only left its configuration behind is not blamed on a pin', async () => {
  apt.publish(['old 1', 'other 1']);
  apt.install('old');
  apt.setStatus('old', 'deinstall ok config-files');
  apt.withdraw('old_1.deb');
  const { fault } = await applyPackages(apt.host, [pkg('old')]);
  expect(fault).toMatchObject({ code: 'package_not_found', hint: expect.not.stringContaining('pin') });
});
