import type { InstanceId } from '@rolecall/protocol';
import {
  appliedAfter,
  appliedByOthers,
  appliedCatalog,
  appliedEdges,
  appliedFrozen,
  appliedOf,
  appliedOn,
  appliedOutput,
  appliedSince,
  declaredCatalogs,
  forgetApplied,
  forgetInstance,
  hasApplied,
  noteApplied,
  recordUnproven,
  sitesWith,
  unprovenOf,
} from '../../applied/applied.ts';
import { appliedCatalogsOn } from '../../applied/applied-catalogs.ts';
import {
  appliedState,
  appliedStates,
  countMismatches,
  markMismatch,
  sitesOnHosts,
} from '../../applied/applied-state.ts';
import { clusterFormed, clusterRecord, recordClusterBootstrap } from '../../applied/cluster-records.ts';
import { departedMembers, forgetDepartedMember, recordDepartedMember } from '../../applied/departed-members.ts';
import { driftResult, isCurrent, recordDrift, recordNotified } from '../../applied/drift-results.ts';
import {
  allIdentities,
  forgetIdentity,
  type Identity,
  identitiesOf,
  markIdentitiesRestored,
  markIdentityForRestore,
  recordIdentityFile,
} from '../../applied/identities.ts';
import {
  appliedBeforeJob,
  jobAccepted,
  jobFoundDone,
  jobRecord,
  jobRecords,
  jobsLeftOpen,
  openJob,
  recordJobEnd,
  recordJobOutput,
  recordJobStart,
  renameJobs,
} from '../../applied/jobs.ts';
import { modeOf, recordSiteMode } from '../../applied/site-modes.ts';
import { setSiteHosts } from '../../hosts/host-roles.ts';
import { ownedByOthers, ownedOn, recordInstanceOwner, unappliedInstances } from '../../instances/instance-owners.ts';
import {
  beginWrites,
  endWrites,
  lastWriters,
  partialWrites,
  recordWrite,
  restoreWrites,
  writersBefore,
  writtenBefore,
} from '../../instances/partial-writes.ts';
import {
  a,
  assignment,
  b,
  database,
  h1,
  h2,
  JOB,
  NEVER,
  ODD_TEXT,
  r1,
  r2,
  r3,
  site,
  use,
  webA,
  webB,
  write,
} from './fixture.ts';

export function appliedContract(): void {
  const key = { site, instance: webA, run: r1 };
  const applied = { ...key, catalog: h1, after: [webB] };

  test('replaces the applied state, but keeps an omitted output', async () => {
    await write(
      noteApplied({ ...applied, output: ODD_TEXT, frozen: { x: 1 } }),
      noteApplied({ ...applied, catalog: h2 }),
    );
    expect(
      await Promise.all(
        [appliedCatalog, appliedAfter, appliedOutput, appliedFrozen].map((read) => read(database, site, webA)),
      ),
    ).toEqual([h2, [webB], ODD_TEXT, { x: 1 }]);
    expect(await appliedStates(database, site, a)).toMatchObject([key]);
    expect(await appliedStates(database, site)).toEqual([await appliedState(database, site, webA)]);
    expect(await appliedOf(database, site)).toEqual(new Map([[webA, h2]]));
    expect(await appliedEdges(database, site)).toEqual(new Map([[webA, [webB]]]));
    expect([
      await appliedOn(database, a),
      await appliedCatalogsOn(database, a),
      await ownedOn(database, a),
    ]).toMatchObject([[key], [h2], [key]]);
    expect([
      await sitesWith(database, webA),
      await sitesOnHosts(database),
      await declaredCatalogs(database, webA),
    ]).toEqual([[site], [site], [h2]]);
    expect(await appliedByOthers(database, 'blog')).toEqual([{ site, instance: webA, catalog: h2 }]);
    expect((await ownedByOthers(database, 'blog')).get(webA)).toMatchObject(key);
    expect(await appliedSince(database, site, 0.5)).toMatchObject([{ operator: 'ann' }]);
    for (const role of ['web', 'db']) {
      await write(setSiteHosts(site, [{ host: a, labels: {}, roles: [role] }]));
      expect(await declaredCatalogs(database, webA)).toEqual(role === 'web' ? [h2] : []);
    }
    await write(recordUnproven(site, webA), recordInstanceOwner({ ...key, instance: webB }), markMismatch(a, 0));
    expect([await unprovenOf(database, site), await countMismatches(database, site)]).toEqual([
      new Set([webA, webB]),
      1,
    ]);
    expect(await unappliedInstances(database, site)).toMatchObject([{ instance: webB }]);
    await write(noteApplied(applied), markMismatch(a, NEVER));
    expect([await appliedStates(database, site), await countMismatches(database, site)]).toMatchObject([
      [{ unproven: 0 }],
      0,
    ]);
    await write(forgetApplied(site, webA));
    expect([await hasApplied(database, site, use), await ownedOn(database, a)]).toEqual([false, []]);
  });

  test('deletes the cluster, jobs and mode with the last instance', async () => {
    const records = () =>
      Promise.all([clusterRecord(database, site, use), jobRecords(database), modeOf(database, site)]);
    await write(
      noteApplied(applied),
      noteApplied({ ...applied, instance: webB }),
      recordSiteMode(site, 'production'),
      jobFoundDone({ ...JOB, key: null, run: r1 }),
    );
    await write(
      recordClusterBootstrap(site, use, a),
      recordClusterBootstrap(site, use, b),
      clusterFormed(site, use),
      forgetInstance(site, webA),
    );
    expect(await records()).toMatchObject([{ founder: a, formed: true }, [JOB], 'production']);
    await write(forgetInstance(site, webB));
    expect(await records()).toEqual([null, [], null]);
    const member = { site, use, host: a, successor: b, run: r1 };
    await write(
      recordDepartedMember(member),
      recordDepartedMember({ ...member, host: b }),
      forgetDepartedMember(site, use, b),
    );
    expect(await departedMembers(database, site, use)).toEqual([member]);
  });

  test('restores the partial writes from before a run', async () => {
    const partial = { ...key, resource: ODD_TEXT, catalog: h1, done: 1 } as const;
    const later = { ...key, run: r2, catalog: h2 };
    await write(beginWrites(applied), recordWrite({ ...partial, done: 0 }));
    await write(recordWrite(partial), endWrites(key));
    expect(await partialWrites(database, site)).toEqual([partial]);
    await write(beginWrites(later));
    expect(await writtenBefore(database, later, ODD_TEXT)).toEqual({ catalog: h1 });
    expect([(await lastWriters(database, site)).get(webA), (await writersBefore(database, r2)).get(webA)]).toEqual([
      r2,
      r1,
    ]);
    await write(forgetApplied(site, webA), restoreWrites(later));
    expect([await partialWrites(database, site, webA), await ownedOn(database, a)]).toMatchObject([
      [partial],
      [{ run: r2 }],
    ]);
  });

  test('keeps drift through a failed check, and ignores an outdated check', async () => {
    await write(noteApplied(applied));
    const basis = { site, applied: await appliedState(database, site, webA), writes: [] };
    const finding = { instance: webA, checked: 1, changes: ['x'], problem: null, offline: false };
    await write(
      recordDrift(basis, finding),
      recordNotified(site, webA, 'sent'),
      recordDrift(basis, { ...finding, checked: 2, changes: [], problem: ODD_TEXT }),
    );
    expect(await driftResult(database, site, webA)).toEqual({
      ...finding,
      checked: 2,
      since: 1,
      problem: ODD_TEXT,
      notified: 'sent',
    });
    await write(noteApplied({ ...applied, run: r2 }), recordDrift(basis, finding));
    expect([await isCurrent(database, basis, webA), await driftResult(database, site, webA)]).toEqual([
      false,
      undefined,
    ]);
  });

  test('moves identity files to a new name', async () => {
    const former = 'old@a' as InstanceId;
    const file = {
      site,
      instance: former,
      path: ODD_TEXT,
      sha256: h1,
      mode: 0o600,
      owner: 'u',
      group: 'g',
      secret: 's',
    } as Identity;
    await write(
      recordIdentityFile(file),
      recordIdentityFile({ ...file, instance: webA, sha256: h2 }),
      markIdentityForRestore(file),
    );
    expect(await identitiesOf(database, site, [webA, former])).toMatchObject([
      { sha256: h2 },
      { ...file, restore: true },
    ]);
    await write(markIdentitiesRestored(site, webA, [former]));
    expect(await allIdentities(database)).toMatchObject([{ ...file, instance: webA, restore: false }]);
    expect(await write(forgetIdentity(file), forgetIdentity({ ...file, instance: webA }))).toEqual([0, 1]);
  });

  test('follows a job from its start to a rename', async () => {
    await write(
      noteApplied(applied),
      recordJobStart({ ...JOB, key: 'A', run: r1, host: a, assignment }),
      jobAccepted(assignment),
    );
    expect([await openJob(database, assignment), await jobsLeftOpen(database, a)]).toMatchObject([
      { accepted: true },
      [],
    ]);
    await database.run('UPDATE run SET finished = 1');
    expect(await jobsLeftOpen(database, a)).toEqual([{ run: r1, assignment }]);
    expect(await appliedBeforeJob(database, JOB)).toEqual(new Set([webA]));
    await write(
      recordJobEnd(JOB, 'succeeded', ODD_TEXT),
      recordJobOutput(JOB, [1]),
      recordJobStart({ ...JOB, key: 'B', run: r2, host: a, assignment }),
      recordJobEnd(JOB, 'failed'),
    );
    await write(
      jobFoundDone({ ...JOB, key: 'A', run: r3 }),
      renameJobs(site, use, 'app'),
      jobFoundDone({ ...JOB, key: 'C', run: r3 }),
      renameJobs(site, use, 'app'),
    );
    expect(await jobRecord(database, site, 'app', JOB.job)).toMatchObject({
      state: 'succeeded',
      run: r1,
      printed: ODD_TEXT,
      output: [1],
      earlierKeys: ['A'],
    });
  });
}
