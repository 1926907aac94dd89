import type { RunId } from '@rolecall/protocol';
import { driftCacheKey } from '../../applied/drift-results.ts';
import { defineWrite } from '../../core/write.ts';
import { readHealth } from '../../hosts/host-health.ts';
import { revokeHost } from '../../hosts/hosts.ts';
import { instanceFailures, unresolvedRuns } from '../../instances/instance-failures.ts';
import { beginWrites } from '../../instances/partial-writes.ts';
import { positions } from '../../records.ts';
import { stateTables } from '../../retention/references.ts';
import { backfillResults } from '../../runs/run-backfill.ts';
import { unaddressedNotices } from '../../runs/run-results.ts';
import { failedSince, findRun, finishOf, lastDeploysUntil, listRuns } from '../../runs/runs.ts';
import { runKindSchema } from '../../schema/run-kind.ts';
import { a, b, created, database, events, finished, h1, ODD_TEXT, r1, site, webA, webB, write } from './fixture.ts';

let count = 100;

/** Stores a whole run. An instance without an outcome never ends. */
async function ran(outcome: string, instances: Readonly<Record<string, string | null>>, fields: object = {}) {
  const run = `run-${count++}` as RunId;
  const nodes = Object.entries(instances).map(([instance, outcome]) => ({ event: 'ended', instance, outcome }));
  await write(
    created(run, { limit: null, ...fields }),
    events(run, { event: 'graph', instances: nodes }, ...nodes.filter((node) => node.outcome !== null)),
    finished(run, outcome),
  );
  return run;
}

const recipe = (name: string, use = 'web') => ({ intent: { is: 'recipe', recipe: name, use, host: null } });
const failures = async () =>
  (await instanceFailures(database)).map(({ instance, outcome }) => `${instance} ${outcome}`).sort();
const notices = async () => (await unaddressedNotices.list(database)).map(({ notice }) => notice);
const execute = defineWrite((transaction, statement: string) => transaction.execute(statement, []));

export function resultsContract(): void {
  test('stores the outcome, the warnings and the notice together, or not at all', async () => {
    const warning = { kind: 'file', key: '/x', sentence: ODD_TEXT };
    const change = { kind: 'command', key: 'seed', action: 'run', reason: 'slow' };
    await write(
      events(
        r1,
        ...[webA, webB].map((instance) => ({ event: 'planned', instance, warnings: [warning] })),
        { event: 'probed', instance: webA, holds: true, why: 'lagging' },
        { event: 'begun', instance: 'web.seed@-', host: b },
        { event: 'reported', instance: 'web.seed@-', report: { report: 'resource', change } },
        { event: 'ended', instance: webB, outcome: 'failed', fault: null },
      ),
    );
    await expect(write(finished(r1, 'failed'), execute('SELECT * FROM missing'))).rejects.toThrow();
    expect([(await findRun(database, r1))?.outcome, await notices(), await failures()]).toEqual([null, [], []]);
    await write(finished(r1, 'failed'));
    expect((await finishOf(database, r1))?.warnings).toEqual([
      { kind: 'command', key: 'seed', sentence: 'slow', hosts: [b] },
      { ...warning, hosts: [a, b] },
      { kind: 'use', key: 'web', sentence: 'lagging', hosts: [a] },
    ]);
    await ran('failed', { [webA]: null }, { mode: 'plan' });
    await ran('cancelled', { [webA]: 'cancelled' });
    expect(await notices()).toMatchObject([
      {
        run: r1,
        kind: 'apply',
        why: 'web@b did not succeed',
        warnings: expect.arrayContaining(['use web: lagging (a)']),
      },
    ]);
    expect(await failedSince(database, 0.5)).toMatchObject([{ run: r1 }]);
    expect(await lastDeploysUntil(database, site, Date.now())).toHaveLength(2);
  });

  test('a host with a failure is failed, and a host that a run is changing is unknown', async () => {
    await ran('failed', { [webB]: 'failed' });
    await write(beginWrites({ site, instance: webA, catalog: h1, run: r1 }));
    for (const hosts of [undefined, [a, b]])
      expect([a, b].map(await readHealth(database, { isLinked: () => true }, hosts))).toEqual(['unknown', 'failed']);
    expect(await driftCacheKey(database, site)).toContain('"drifted":0');
  });

  test('only an apply that covers the failed instance resolves it', async () => {
    const run = await ran('failed', { [webA]: 'ok', [webB]: 'failed' });
    for (const fields of [recipe('runbook'), recipe('backup'), { cause: 'repair' }, { intent: { is: 'patch' } }])
      await ran('changed', { [webB]: 'changed' }, fields);
    for (const fields of [{ limit: a }, { tags: ['db'] }, { skipTags: ['web'] }, { site: 'blog' }])
      await ran('changed', { 'db@a': 'changed' }, fields);
    await ran('cancelled', { [webB]: 'cancelled' });
    await ran('unreachable', { [webB]: 'unreachable' });
    expect(await unresolvedRuns(database)).toMatchObject([{ run, instances: 1 }]);
    expect([await failures(), await instanceFailures(database, { hosts: [a] })]).toEqual([['web@b failed'], []]);
    // The runs that state refers to are never pruned.
    expect(await stateTables(database)).toContain('instance_failure');
    await ran('failed', { [webA]: 'failed', [webB]: 'ok' });
    expect(await failures()).toEqual(['web@a failed']);
  });

  test('a failure ends with a removal, a rollback, a site without the instance, or a revoked host', async () => {
    for (const resolve of [
      () => ran('changed', { [webB]: 'removed' }, recipe('decommission')),
      (run: RunId) => ran('changed', { [webA]: 'changed' }, { intent: { is: 'undo', run } }),
      () => ran('ok', { [webA]: 'ok' }),
      () => write(revokeHost(b)),
    ]) {
      const run = await ran('unreachable', { [webA]: 'changed', [webB]: 'unreachable' });
      await ran('changed', {}, { intent: { is: 'undo', run, uses: ['db'] } });
      expect(await failures()).toEqual(['web@b unreachable']);
      await resolve(run);
      expect(await failures()).toEqual([]);
    }
  });

  test('a run that fails as a whole is resolved by the same work', async () => {
    await ran('failed', { [webA]: null, [webB]: null });
    await ran('failed', {}, recipe('backup'));
    await ran('ok', { [webA]: 'ok' }, { limit: a });
    await ran('ok', {}, recipe('backup', 'db'));
    expect(await failures()).toEqual(['web.backup@- incomplete', 'web@b incomplete']);
    await ran('ok', { [webB]: 'ok' });
    expect(await failures()).toEqual(['web.backup@- incomplete']);
    await ran('ok', {}, recipe('backup'));
    expect(await failures()).toEqual([]);
  });

  test("a nightly apply does not dismiss a failed backup, but an operator's apply does after a day", async () => {
    await ran('failed', {}, recipe('backup'));
    await write(execute('UPDATE instance_failure SET last_at = 0'));
    await ran('ok', { [webA]: 'ok' }, { cause: 'schedule' });
    expect(await failures()).toEqual(['web.backup@- incomplete']);
    await ran('ok', { [webA]: 'ok' });
    expect(await failures()).toEqual([]);
  });

  test('a notice omits the credentials and paths of URLs', async () => {
    const why = 'cannot fetch https://ann:secret@apt.example.test/token/deb today';
    await write(events(r1, { event: 'probed', instance: webA, holds: true, why }), finished(r1, 'failed'));
    expect(await notices()).toMatchObject([{ warnings: ['use web: cannot fetch https://apt.example.test today (a)'] }]);
  });

  test('derives the kinds, failures and unsent notices of the runs in an older store', async () => {
    const announced = await ran('failed', { [webA]: 'failed' });
    const unsent = await ran('failed', { [webB]: 'failed' });
    for (const fields of [
      ...['undo', 'destroy', 'patch'].map((is) => ({ intent: { is } })),
      ...['schedule', 'schedule:drift', 'ann'].map((operator) => ({ repeats: r1, operator })),
      { repeats: r1, operator: 'schedule:nightly', limit: null, site: 'blog' },
      { ...recipe('runbook'), parameters: { note: ODD_TEXT } },
      ...['undo', 'check'].map((is) => ({ mode: 'plan', intent: { is } })),
    ])
      await ran('ok', { [webA]: 'ok' }, { limit: a, ...fields });
    const kinds = async () => (await listRuns(database, 10)).map(({ kind }) => kind).join(' ');
    const expected = 'drift-check plan runbook apply rotation repair repair patch destroy rollback';
    expect(await kinds()).toBe(expected);
    const migration = database.dialect === 'sqlite' ? runKindSchema.sql : runKindSchema.postgres;
    const statements = `DELETE FROM instance_failure; DELETE FROM workflow_record; ALTER TABLE run DROP COLUMN kind; ${migration}`;
    await write(
      ...statements
        .split(';')
        .filter(Boolean)
        .map((statement) => execute(statement)),
      positions.put({ name: 'result-backfill', at: 0 }),
      positions.put({ name: 'failed-runs', at: 0, seen: [announced] }),
    );
    expect(await positions.withPrefix(database, 'result-')).toEqual([{ name: 'result-backfill', at: 0 }]);
    await backfillResults(database);
    expect([await kinds(), await failures(), await positions.list(database)]).toEqual([expected, ['web@b failed'], []]);
    expect(await notices()).toMatchObject([{ run: unsent }]);
  });
}
