import type { RunId } from '@rolecall/protocol';
import { forgetApplied, noteApplied, replaceCatalog } from '../../applied/applied.ts';
import { appliedState } from '../../applied/applied-state.ts';
import { dropRun } from '../../retention/pruning.ts';
import {
  addDeployment,
  changesAfter,
  deploymentsBefore,
  deploymentsOf,
  findDeployment,
  instancesBefore,
  markChanged,
  markRedone,
  markUndone,
  rollbackOf,
  saveInstancesBefore,
} from '../../versions/deployments.ts';
import { instanceVersions, setInstanceVersion } from '../../versions/instance-versions.ts';
import {
  addVersion,
  type Desired,
  desiredOf,
  findVersion,
  setDesired,
  sitesWithBaselines,
  siteVersions,
  updateVersions,
} from '../../versions/site-versions.ts';
import { database, h1, h2, r1, r2, site, webA, webB, write } from './fixture.ts';

const desired: Desired = { version: 1, run: r1, term: 1, action: 'apply', baselines: [r1] };

const deployment = (run: RunId, version: number) => ({
  run,
  site,
  term: version,
  version,
  bundle: h1,
  sourceRun: r1,
  desiredBefore: desired,
  undoes: null,
});

export function versionsContract(): void {
  const key = { site, instance: webA };

  test('stores versions and the desired state', async () => {
    await write(
      addVersion({ site, version: 1, code: h1, run: r1 }),
      addVersion({ site, version: 2, code: h2, run: r2 }),
      updateVersions(site, [1], { succeeded: 1, trustedRun: r2 }),
      updateVersions(site, [], { rolledBack: 1 }),
      setDesired(site, { ...desired, action: 'destroy' }),
      setDesired(site, desired),
    );
    expect(await siteVersions(database, site)).toMatchObject([{ version: 2, succeeded: 0 }, { version: 1 }]);
    expect(await findVersion(database, site, 1)).toMatchObject({ trustedRun: r2, succeeded: 1, rolledBack: 0 });
    expect([await desiredOf(database, site), await sitesWithBaselines(database)]).toEqual([desired, [site]]);
  });

  test("keeps an instance's previous version when its current one is applied again", async () => {
    await write(
      addDeployment(deployment(r1, 1)),
      addDeployment(deployment(r2, 2)),
      noteApplied({ ...key, catalog: h1, after: [], run: r2 }),
    );
    await write(...[r1, r2, r2].map((run) => setInstanceVersion(key, run)), replaceCatalog(key, h2));
    expect(await instanceVersions(database, site)).toMatchObject([{ version: 2, previous: 1, deployment: r2 }]);
    expect(await appliedState(database, site, webA)).toMatchObject({
      version: 2,
      sourceRun: r1,
      bundle: h1,
      catalog: h2,
    });
    await write(forgetApplied(site, webA));
    expect(await instanceVersions(database, site)).toEqual([]);
  });

  test('tracks which changes stand, and deletes them with their run', async () => {
    const later = async () => [...(await changesAfter(database, { site, term: 1 }))];
    const before = [
      { instance: webA, deployment: r1, catalog: h1 },
      { instance: webB, deployment: null, catalog: null },
    ];
    await write(
      addDeployment({ ...deployment(r2, 2), undoes: r1 }),
      saveInstancesBefore(r2, before),
      markChanged(r2, webA),
    );
    expect([await later(), await deploymentsBefore(database, r2), await rollbackOf(database, site, r1)]).toEqual([
      [[webA, r2]],
      [r1],
      r2,
    ]);
    expect(await deploymentsOf(database, site)).toEqual([await findDeployment(database, r2)]);
    await write(markUndone(r2, webA));
    expect(await later()).toEqual([]);
    await write(markRedone(r2, webA), markRedone(r2, webB));
    expect(await later()).toEqual([[webA, r2]]);
    await write(dropRun(r2));
    expect([await deploymentsOf(database, site), (await instancesBefore(database, r2)).size]).toEqual([[], 0]);
  });
}
