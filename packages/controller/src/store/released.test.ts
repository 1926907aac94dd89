import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { RunEvent } from '@rolecall/protocol';
import { warningsOf, warningText } from '@rolecall/protocol/run-result';
import { emptyRun, follow } from '@rolecall/protocol/run-view';
import { versionHistory } from '../api/runs/deployed-versions.ts';
import { Blobs } from '../content/blobs/blobs.ts';
import { driftOf } from '../run/drift/drift.ts';
import { backfillVersions } from '../run/versions/backfill.ts';
import { operatorNamed } from './access/operators.ts';
import { currentSecrets } from './access/secrets.ts';
import { openTokens } from './access/tokens.ts';
import { appliedOf } from './applied/applied.ts';
import { appliedStates } from './applied/applied-state.ts';
import { clusterRecord } from './applied/cluster-records.ts';
import { Audit } from './audit-log/audit.ts';
import type { Database } from './core/database.ts';
import { factsOf } from './facts/facts.ts';
import { listHosts } from './hosts/hosts.ts';
import { recordKinds, schedules } from './records.ts';
import { unaddressedNotices } from './runs/run-results.ts';
import { createdOf, eventsOf, listRuns } from './runs/runs.ts';
import { openSqlite } from './sqlite/engine.ts';

const MAX_RUNS = 99;

/** Opens a store that an earlier release wrote, and checks that every table still has its rows. */
async function withStore(
  fixture: string,
  check: (database: Database, directory: string) => Promise<void>,
  moreSql = '',
): Promise<void> {
  const dump = readFileSync(new URL(`./fixtures/${fixture}.sql`, import.meta.url), 'utf8');
  const directory = mkdtempSync(join(tmpdir(), 'rolecall-released-'));
  const file = join(directory, 'store.db');
  const before = new DatabaseSync(file);
  before.exec(dump + moreSql);
  before.close();
  const database = await openSqlite(file);
  try {
    await backfillVersions({ database, blobs: new Blobs(database, join(directory, 'blobs')) });
    const written = [...dump.matchAll(/^INSERT INTO "(\w+)"/gm)].map(([, table = '']) => table);
    // Evaluations are a cache, which is rebuilt.
    for (const [table, rows] of Map.groupBy(
      written.filter((name) => name !== 'evaluation'),
      (name) => name,
    )) {
      const count = (await database.get<{ n: number }>(`SELECT count(*) AS n FROM "${table}"`))?.n ?? 0;
      expect({ table, isWhole: count >= rows.length }).toEqual({ table, isWhole: true });
    }
    for (const { run } of await listRuns(database, MAX_RUNS))
      for (const { body } of await eventsOf(database, run)) expect(RunEvent.safeParse(body).error).toBeUndefined();
    await check(database, directory);
  } finally {
    await database.close();
    rmSync(directory, { recursive: true });
  }
}

// Four hosts, a plan and its apply.
test('opens a store written by release 0.1.0 without losing data', () =>
  withStore('0.1.0', async (database) => {
    expect(listHosts(database).map(({ name }) => name)).toEqual(['a', 'b', 'c', 'd']);
    expect((await listRuns(database, 9)).map(({ mode, outcome }) => [mode, outcome])).toEqual([
      ['apply', 'changed'],
      ['plan', 'changed'],
    ]);
    expect((await appliedOf(database, 'fleet')).size).toBe(6);
    const [apply] = await listRuns(database, 1);
    const version = {
      sourceRun: apply?.run,
      bundle: apply && (await createdOf(database, apply.run))?.bundle,
      mismatch: 0,
    };
    expect(await appliedStates(database, 'fleet')).toEqual(Array(6).fill(expect.objectContaining(version)));
    expect(await driftOf(database)).toMatchObject([{ site: 'fleet', checked: null, unknown: [], drifted: [] }]);
    expect(await clusterRecord(database, 'fleet', 'store')).toMatchObject({ formed: true });
    expect((await factsOf(database, 'a' as never))?.facts).toMatchObject({ hostname: 'a' });
    expect((await currentSecrets(database)).map(({ name }) => name)).toEqual(['store/password']);
    expect(await operatorNamed(database, 'ops')).toMatchObject({ access: 'operate', revoked: null });
    expect(await openTokens(database, 0)).toMatchObject([{ labels: { tier: 'web' }, usesLeft: 3 }]);
    expect(await new Audit(database).verify()).toMatchObject({ rows: 2, broken: null });
  }));

// Written by commit 959e3e63: an apply on four hosts, and then another version with `--limit a`.
test('opens a format 2 store without losing data, and each host keeps its applied version', () =>
  withStore('format-2', async (database, directory) => {
    const [limited, whole] = await Promise.all(
      (await listRuns(database, 9))
        .filter(({ mode }) => mode === 'apply')
        .map(async ({ run }) => (await createdOf(database, run))?.bundle),
    );
    expect(limited).not.toBe(whole);
    expect(
      Object.fromEntries((await appliedStates(database, 'fleet')).map(({ instance, bundle }) => [instance, bundle])),
    ).toEqual({
      'store@a': limited,
      'page@a': limited,
      'store@b': whole,
      'store@c': whole,
      'web@d': whole,
      'lone@d': whole,
    });
    const blobs = new Blobs(database, join(directory, 'blobs'));
    for (const { instance, catalog } of await appliedStates(database, 'fleet')) {
      expect(JSON.parse(Buffer.from((await blobs.get(catalog)) ?? []).toString())).toMatchObject({ instance });
    }
    expect(await new Audit(database).verify()).toMatchObject({ rows: 2, broken: null });
  }));

// Written by commits efc4cbca and 090b9792: version 1 on two hosts, version 2 with `--limit a`, and version 3, which was rolled back.
test.each([3, 4])(
  'opens a format %i store without losing data, and each host keeps its version from before the rollback',
  (format) =>
    withStore(`format-${format}`, async (database, directory) => {
      const blobs = new Blobs(database, join(directory, 'blobs'));
      const versions = (await appliedStates(database, 'fleet')).map(async ({ instance, catalog }) => {
        const { resources } = JSON.parse(Buffer.from((await blobs.get(catalog)) ?? []).toString());
        return [instance, resources[1].params.content];
      });
      expect(Object.fromEntries(await Promise.all(versions))).toEqual({ 'motd@a': '2', 'motd@b': '1' });
      expect(await versionHistory(database, { site: 'fleet', limit: 9 }, undefined)).toMatchObject({
        desired: 1,
        versions: [
          { version: 3, state: 'rolled-back', hosts: { names: [] }, previousHosts: { names: ['a', 'b'] } },
          { version: 2, state: 'partial', hosts: { names: ['a'] } },
          { version: 1, state: 'partial', hosts: { names: ['b'] } },
        ],
      });
      expect((await currentSecrets(database)).map(({ name }) => name)).toEqual(['word']);
      expect(await operatorNamed(database, 'ops')).toMatchObject({ access: 'operate', revoked: null });
      expect(await new Audit(database).verify()).toMatchObject({ broken: null });
    }),
);

// After the rollback, that store has a successful backup, a failed backup and a schedule.
test('a format 4 store keeps the warnings and notes of its runs, and its schedule', () =>
  withStore('format-4', async (database) => {
    const applies = (await listRuns(database, MAX_RUNS)).filter(({ mode }) => mode === 'apply').reverse();
    const events = await Promise.all(applies.map(({ run }) => eventsOf(database, run)));
    const warnings = events.map((ofRun) => warningsOf(ofRun.reduce(follow, emptyRun())).map(warningText));
    expect(warnings[0]).toEqual([
      'assert there is a root directory: this host has little memory (a,b)',
      'command greet: the greeting is short (a,b)',
    ]);
    const dumpNotes = ['the dump stays on the host', 'warning: the dump is not verified'];
    expect(events.map((ofRun) => ofRun.flatMap(({ body }) => (body.event === 'noted' ? body.note : [])))).toEqual([
      [],
      ['the other hosts keep their message'],
      [expect.stringMatching(/^warning: this plan omits parameters that version 1 set/)],
      [],
      dumpNotes,
      dumpNotes,
    ]);
    expect(applies.at(-1)).toMatchObject({ kind: 'backup', outcome: 'failed' });
    expect(await schedules.list(database)).toMatchObject([{ task: { is: 'backup', given: { program: 'sync' } } }]);
  }));

test('the notices that a format 4 store has not addressed yet leave the queues of the endpoints', () => {
  const waiting = { name: 'run', notice: { event: 'run-failed' } };
  return withStore(
    'format-4',
    async (database) => {
      expect(await unaddressedNotices.list(database)).toEqual([waiting]);
      expect((await recordKinds(database)).filter((kind) => kind.startsWith('outbox/'))).toEqual(['outbox/chat']);
    },
    ['outbox/', 'outbox/chat']
      .map((kind) => `INSERT INTO workflow_record VALUES ('${kind}', 'run', '${JSON.stringify(waiting)}');`)
      .join(''),
  );
});
