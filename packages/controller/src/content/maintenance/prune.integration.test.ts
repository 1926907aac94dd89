import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { Readable } from 'node:stream';
import { hashOf } from '@rolecall/compiler/hash';
import type {
  HostId,
  HostName,
  InstanceId,
  OutputChunk,
  RunEvent,
  RunEventOf,
  RunId,
  Sha256,
} from '@rolecall/protocol';
import * as fc from 'fast-check';
import { filterAsync, flatMapAsync } from '../../async-arrays.ts';
import { PastApplies } from '../../plan/index.ts';
import { beginDeployment } from '../../run/versions/begin.ts';
import { askApproval } from '../../store/access/approvals.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { addCommand, endCommand } from '../../store/commands/commands.ts';
import { readOutput, storeOutput } from '../../store/commands/output.ts';
import { addShell, addShellSize } from '../../store/commands/shells.ts';
import { addArtifact, isIncompleteBackup } from '../../store/content/artifacts.ts';
import { addPack } from '../../store/content/packs.ts';
import { commit } from '../../store/core/commit.ts';
import { Database } from '../../store/core/database.ts';
import { enrolHost } from '../../store/hosts/hosts.ts';
import { recordInstanceOwner } from '../../store/instances/instance-owners.ts';
import { storeSize } from '../../store/retention/pruning.ts';
import { retentionOf, rollbackLimitOf, setRetention } from '../../store/retention/retention.ts';
import { appendEvents, createdOf, createRun, listRuns } from '../../store/runs/runs.ts';
import { SqliteEngine } from '../../store/sqlite/engine.ts';
import { runScript, withoutSyncs } from '../../store/testing/for-tests.ts';
import { findDeployment, instancesBefore } from '../../store/versions/deployments.ts';
import { setInstanceVersion } from '../../store/versions/instance-versions.ts';
import { findVersion, siteVersions } from '../../store/versions/site-versions.ts';
import { FastClock, type Prunable, pruneFully, pruneOnce } from '../../testing/pruning.ts';
import { Blobs } from '../blobs/blobs.ts';
import { DAY_MS } from './pass.ts';

const HOST = 'a' as HostName;
const NO_NEEDS = { granted: [], named: [] };

let clock: FastClock;
let data: string;
let database: Database;
let blobs: Blobs;
let term: number;

async function open(file: string): Promise<void> {
  await database?.close();
  database = await openObserved(file);
  await withoutSyncs(database);
  blobs = new Blobs(database, join(data, 'blobs'));
}

let onStateRead: (() => Promise<unknown>) | undefined;
const beforeStateIsRead = (hook: () => Promise<unknown>) => {
  onStateRead = hook;
};

function openObserved(file: string): Promise<Database> {
  onStateRead = undefined;
  const engine = new SqliteEngine(file);
  const { read } = engine;
  const observed: typeof read = async (sql, parameters) => {
    if (sql.includes('as "state"')) await onStateRead?.();
    return read(sql, parameters);
  };
  return Database.open(Object.assign(engine, { read: observed }));
}

beforeEach(async () => {
  clock = new FastClock();
  data = mkdtempSync(join(tmpdir(), 'rolecall-prune-'));
  term = 0;
  await open(join(data, 'store.db'));
  await commit(database, enrolHost(HOST, {}, { id: 'a1' as HostId, serial: 'a', notAfter: 0, sealingKey: '' }));
});
afterEach(async () => {
  clock[Symbol.dispose]();
  await database.close();
  rmSync(data, { recursive: true });
});

const target = (): Prunable => ({ data, database, blobs });
const storedRuns = async (): Promise<RunId[]> => (await listRuns(database, 10_000)).map(({ run }) => run).sort();
const count = async (table: string): Promise<number | undefined> =>
  (await database.get<{ n: number }>(`SELECT count(*) AS n FROM ${table}`))?.n;

interface RunOptions {
  readonly mode?: 'plan' | 'apply';
  readonly site?: string;
  readonly intent?: object;
  readonly bundle?: Sha256;
  readonly plan?: RunId;
  readonly resumes?: RunId;
  readonly nodes?: readonly string[];
  readonly succeeded?: readonly string[];
  /** Null leaves the run open. */
  readonly outcome?: string | null;
}

async function addRun({ nodes = [], succeeded = nodes, outcome = 'ok', ...created }: RunOptions = {}): Promise<RunId> {
  const run = `run-${String(++term).padStart(4, '0')}` as RunId;
  const defaults = { mode: 'apply', site: 's', operator: 'ann', intent: { is: 'converge' }, bundle: '0'.repeat(64) };
  const events = [
    { event: 'graph', instances: nodes.map((instance) => ({ instance })) },
    ...nodes.map((instance) => ({ event: 'ended', instance, outcome: succeeded.includes(instance) ? 'ok' : 'failed' })),
    ...(outcome === null ? [] : [{ event: 'finished', outcome, fault: null }]),
  ];
  await commit(
    database,
    createRun({ event: 'created', run, term, ...defaults, ...created } as RunEventOf<'created'>),
    appendEvents(run, events as RunEvent[]),
  );
  return run;
}

const setApplied = async (instance: string, run: RunId, catalog = ''): Promise<number> =>
  database.run(
    "INSERT OR REPLACE INTO applied (site, instance, catalog, run) VALUES ('s', ?, ?, ?)",
    instance,
    catalog,
    run,
  );

/** Adds an apply that gives the instances a version. By default, that is a new one. */
async function deploy(nodes: readonly string[], code = term + 1): Promise<RunId> {
  const bundle = hashOf(`${code}`);
  const run = await addRun({ nodes, bundle });
  const created = (await createdOf(database, run)) as RunEventOf<'created'>;
  const members = nodes.map((instance) => ({ instance: instance as InstanceId, applied: null, gone: false }));
  await commit(
    database,
    ...(await beginDeployment({ database, blobs }, created, members)),
    ...members.map(({ instance }) => setInstanceVersion({ site: 's', instance }, run)),
  );
  for (const node of nodes) await setApplied(node, run);
  return run;
}

describe('runs', () => {
  test('a new store keeps runs for 90 days, and the audit log forever', async () => {
    await commit(
      database,
      recordAuditEntry({ operator: 'ann', verb: 'runs.start', subject: await addRun({ mode: 'plan' }) }),
    );
    clock.advanceDays(2);
    const recent = await addRun();
    clock.advanceDays(89);
    expect(await pruneOnce(target())).toMatchObject({ runs: 1 });
    expect([await storedRuns(), await count('run_event'), await count('audit')]).toEqual([[recent], 3, 1]);
  });

  test('drift checks expire after a week', async () => {
    const plan = await addRun({ mode: 'plan' });
    await addRun({ mode: 'plan', intent: { is: 'check' }, outcome: 'changed' });
    clock.advanceDays(8);
    await pruneOnce(target());
    expect(await storedRuns()).toEqual([plan]);
  });

  test('an upgraded store keeps all runs until an admin sets a retention period', async () => {
    const file = join(data, 'released.db');
    const released = new DatabaseSync(file);
    released.exec(readFileSync(new URL('../../store/fixtures/0.1.0.sql', import.meta.url), 'utf8'));
    released.close();
    await open(file);
    const old = await addRun();
    const before = await storedRuns();
    clock.advanceDays(1_000);
    await pruneFully(target(), clock);
    expect([await retentionOf(database), await storedRuns()]).toEqual([undefined, before]);
    await commit(database, setRetention(DAY_MS));
    await pruneOnce(target());
    expect(await storedRuns()).toEqual(before.filter((run) => run !== old));
  });

  test.each<[string, () => Promise<readonly RunId[]>]>([
    [
      'an open run and its plan',
      async () => {
        const plan = await addRun({ mode: 'plan' });
        return [plan, await addRun({ plan, outcome: null })];
      },
    ],
    [
      'a recipe that holds a lock, and the run that it resumed',
      async () => {
        const failed = { intent: { is: 'recipe', recipe: 'backup', use: 'db' }, outcome: 'failed' };
        const first = await addRun(failed);
        const second = await addRun({ ...failed, resumes: first });
        await database.run(
          "INSERT INTO lock (name, site, run, term, holder, since, kept) VALUES ('l', 's', ?, 1, 'h', 0, 1)",
          second,
        );
        return [first, second];
      },
    ],
    [
      'the last run of a job',
      async () => {
        const run = await addRun();
        await database.run(
          "INSERT INTO job_record (site, use, job, state, run, at) VALUES ('s', 'db', 'j', 'begun', ?, 0)",
          run,
        );
        return [run];
      },
    ],
    [
      'the run that started an instance that never became healthy',
      async () => {
        const run = await addRun({ outcome: 'failed' });
        await commit(database, recordInstanceOwner({ site: 's', instance: 'web@a' as InstanceId, run }));
        return [run];
      },
    ],
    [
      'a plan that waits for approval',
      async () => {
        const plan = await addRun({ mode: 'plan' });
        const request = { plan, digest: '' as Sha256, site: 's', hosts: 1, operator: 'ann', why: null, asked: 0 };
        await commit(database, askApproval({ ...request, ends: Date.now() + 400 * DAY_MS }));
        return [plan];
      },
    ],
    ['a plan with changes that may have been saved', async () => [await addRun({ mode: 'plan', outcome: 'changed' })]],
    [
      'a run referenced by a table from a later release',
      async () => {
        const run = await addRun();
        await runScript(database, `CREATE TABLE later (detail TEXT); INSERT INTO later VALUES ('{"run":"${run}"}')`);
        return [run];
      },
    ],
  ])('keeps %s beyond the retention period', async (_, add) => {
    await addRun({ mode: 'plan' });
    await addRun({ site: 'other' });
    const needed = await add();
    clock.advanceDays(365);
    await pruneOnce(target());
    expect(await storedRuns()).toEqual(needed);
  });

  test('a partial backup of a cluster does not turn into a complete one', async () => {
    await addRun({ intent: { is: 'recipe', recipe: 'backup', use: 'db', ticket: 'ticket-1' }, outcome: 'failed' });
    const sha256 = await blobs.put(Buffer.from('half a backup'));
    await commit(
      database,
      addArtifact({ sha256, name: 'db', version: 'ticket-1', size: 1, added: 0, operator: 'host a' }),
    );
    clock.advanceDays(365);
    await pruneFully(target(), clock);
    expect([await isIncompleteBackup(database, sha256), await blobs.has(sha256)]).toEqual([true, true]);
  });

  test('nightly backups of a site that never changes do not pile up', async () => {
    const apply = await addRun({ nodes: ['db@a'] });
    await setApplied('db@a', apply);
    for (let night = 0; night < 20; night++)
      await addRun({ intent: { is: 'recipe', recipe: 'backup', use: 'db' }, nodes: ['db.backup@-'] });
    clock.advanceDays(365);
    await pruneOnce(target());
    expect([await storedRuns(), await rollbackLimitOf(database, 's')]).toEqual([[apply, 'run-0021'], -1]);
  });

  test('keeps the last ten versions, and any version still on a host', async () => {
    await deploy(['db@a']);
    for (let i = 0; i < 14; i++) await deploy(['web@a']);
    clock.advanceDays(365);
    await pruneOnce(target());
    expect((await siteVersions(database, 's')).map(({ version }) => version)).toEqual([
      15, 14, 13, 12, 11, 10, 9, 8, 7, 6, 1,
    ]);
  });

  test('stops the pass if a rollback of an expired run starts during it', async () => {
    const [old] = [await deploy([], 1), await deploy([], 1)];
    await deploy([], 2);
    clock.advanceDays(365);
    // State tables are read after the runs have been listed.
    beforeStateIsRead(async () => term === 3 && (await addRun({ mode: 'plan', intent: { is: 'undo', run: old } })));
    const pruning = pruneOnce(target());
    expect(await pruning).toMatchObject({ runs: 0 });
    expect(await pruneOnce(target())).toMatchObject({ runs: 0 });
    expect([term, await rollbackLimitOf(database, 's')]).toEqual([4, -1]);
  });

  test('after any history, a rollback that is still allowed finds the same earlier runs', async () => {
    const step = fc.record({
      nodes: fc.subarray(['web@a', 'web@b', 'db@a'], { minLength: 1 }),
      code: fc.nat(1),
      days: fc.constantFrom(0, 10, 50, 200),
    });
    const sourcesOf = async (run: RunId) =>
      flatMapAsync([...(await instancesBefore(database, run)).values()], async ({ deployment }) => [
        (await new PastApplies(database).get(deployment))?.source.run,
        await findVersion(database, 's', (await findDeployment(database, deployment))?.version ?? null),
      ]);
    let pruned = 0;
    const property = fc.property(fc.array(step, { minLength: 15, maxLength: 25 }), async (steps) => {
      await open(':memory:');
      const runs: { run: RunId; term: number; sources: unknown }[] = [];
      for (const { nodes, code, days } of steps) {
        const run = await deploy(nodes, code);
        runs.push({ run, term, sources: await sourcesOf(run) });
        clock.advanceDays(days);
        if (days < 50) continue;
        pruned += (await pruneOnce(target())).runs;
        const allowed = await filterAsync(runs, async (other) => other.term > (await rollbackLimitOf(database, 's')));
        expect(allowed.length).toBeGreaterThanOrEqual(Math.min(5, runs.length));
        for (const kept of allowed) expect(await sourcesOf(kept.run)).toEqual(kept.sources);
      }
    });
    await fc.assert(property, { numRuns: 15, seed: 37 });
    expect(pruned).toBeGreaterThan(50);
  });
});

describe('blobs', () => {
  const upload = async (text: string): Promise<Sha256> => {
    const content = Buffer.from(text);
    await blobs.receive(hashOf(content), Readable.from([content]));
    return hashOf(content);
  };
  const hasFile = (hash: Sha256): boolean => blobs.files.sizeOf(hash) !== undefined;

  test('keeps an unreferenced upload for a day across passes and restarts, then deletes it', async () => {
    await commit(database, setRetention(null));
    const hash = await upload('a refused bundle');
    await pruneOnce(target());
    clock.advanceDays(0.9);
    await open(join(data, 'store.db'));
    await pruneOnce(target());
    expect(hasFile(hash)).toBe(true);
    clock.advanceDays(0.2);
    expect(await pruneOnce(target())).toMatchObject({ blobs: 1 });
    expect([hasFile(hash), await count('unused_blob')]).toEqual([false, 0]);
  });

  test.each<[string, (hash: Sha256) => unknown]>([
    ['checking that it exists', async (hash) => blobs.has(hash)],
    ['reading it', async (hash) => blobs.get(hash)],
    ['uploading it again', () => upload('a bundle')],
  ])('%s restarts the grace period', async (_, use) => {
    const hash = await upload('a bundle');
    await pruneOnce(target());
    clock.advanceDays(2);
    await use(hash);
    await pruneOnce(target());
    expect(hasFile(hash)).toBe(true);
  });

  test('keeps a blob that is looked up during the pass that would delete it', async () => {
    const hash = await upload('a bundle');
    await pruneOnce(target());
    clock.advanceDays(2);
    beforeStateIsRead(() => blobs.has(hash));
    await pruneOnce(target());
    expect(hasFile(hash)).toBe(true);
  });

  test('keeps applied catalogs, packs, artifacts and the bundles of retained runs, and deletes the rest', async () => {
    const [bundle, oldBundle, pack, artifact, named, oldNamed] = (await Promise.all(
      ['1', '2', '3', '4', '5', '6'].map(async (text) => blobs.put(Buffer.from(text.repeat(5_000)))),
    )) as [Sha256, Sha256, Sha256, Sha256, Sha256, Sha256];
    const catalog = await blobs.putCatalog(HOST, Buffer.from('applied'), { granted: [named], named: [named] });
    const oldCatalog = await blobs.putCatalog(HOST, Buffer.from('x'.repeat(5_000)), { granted: [], named: [oldNamed] });
    await addRun({ mode: 'plan', bundle: oldBundle });
    await addRun({ mode: 'plan' });
    await setApplied('web@a', await addRun({ bundle }), catalog);
    await commit(
      database,
      addPack(pack, { pack, kind: 'x.y' as never, package: 'x', version: '1', bytes: 1 }),
      addArtifact({ sha256: artifact, name: 'tool', version: '1', size: 1, added: 0, operator: 'ann' }),
    );
    clock.advanceDays(365);
    await pruneFully(target(), clock);
    await pruneFully(target(), clock);
    for (const hash of [bundle, pack, artifact, named, catalog])
      expect(hashOf((await blobs.get(hash)) ?? '')).toBe(hash);
    expect(await filterAsync([oldBundle, oldCatalog, oldNamed], async (hash) => blobs.has(hash))).toEqual([]);
    expect(readdirSync(join(data, 'blobs')).sort()).toEqual([pack, artifact, named].sort());
    expect([await blobs.isGranted(HOST, catalog), await count('blob_grant'), await count('delta_base')]).toEqual([
      true,
      1,
      1,
    ]);
  });

  test('deduplicates catalogs that differ only by host', async () => {
    const shared = Array.from({ length: 2_000 }, (_, i) => hashOf(`${i}`)).join();
    const catalogs = Array.from({ length: 100 }, (_, i) => Buffer.from(`web@host-${i} ${shared} 10.0.0.${i}`));
    const before = (await storeSize(database)).bytes;
    const hashes = await Promise.all(catalogs.map(async (content) => blobs.putCatalog(HOST, content, NO_NEEDS)));
    expect((await storeSize(database)).bytes - before).toBeLessThan(2 * shared.length);
    expect(await Promise.all(hashes.map(async (hash) => hashOf((await blobs.get(hash)) ?? '')))).toEqual(
      catalogs.map(hashOf),
    );
    expect([readdirSync(join(data, 'blobs')), await blobs.small(hashes[0] as Sha256)]).toEqual([[], undefined]);
  });
});

test('deletes expired commands and their output, but keeps running ones', async () => {
  const running = await addRun({ outcome: null });
  for (const id of ['ended', 'running'])
    await commit(database, addCommand({ id, host: HOST, operator: 'ann', argv: [] }));
  await commit(database, addShell('ended', true), addShellSize('ended', 1, { columns: 80, rows: 24 }));
  await commit(database, endCommand('ended', { exitCode: 0, signal: null }));
  for (const name of ['ended', 'running', `${running}/web@a`, 'run-over/web@a']) {
    const bytes = Buffer.alloc(name === 'ended' ? 5_000_000 : 10);
    await commit(database, storeOutput(HOST, { of: name, stream: 'stdout', offset: 0, bytes } as OutputChunk));
  }
  await pruneOnce(target());
  expect(await count('output_stream')).toBe(4);
  clock.advanceDays(91);
  await pruneOnce(target());
  expect((await Readable.from(readOutput(database, '')).toArray()).map(({ of }) => of).sort()).toEqual([
    `${running}/web@a`,
    'running',
  ]);
  expect(await database.all('SELECT id FROM command')).toEqual([{ id: 'running' }]);
  expect((await storeSize(database)).bytes).toBeLessThan(1_000_000);
});
