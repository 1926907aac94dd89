import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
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
import fc from 'fast-check';
import { ApplyHistory } from '../../plan/index.ts';
import { askApproval } from '../../store/approvals.ts';
import { addArtifact, isIncompleteBackup } from '../../store/artifacts.ts';
import { recordDeed } from '../../store/audit.ts';
import { addCommand, endCommand } from '../../store/commands.ts';
import { commit } from '../../store/commit.ts';
import { Database } from '../../store/database.ts';
import { enrolHost } from '../../store/hosts.ts';
import { recordInstanceOwner } from '../../store/instance-owners.ts';
import { readOutput, storeOutput } from '../../store/output.ts';
import { addPack } from '../../store/packs.ts';
import { storeSize } from '../../store/pruning.ts';
import { retentionOf, rollbackLimitOf, setRetention } from '../../store/retention.ts';
import { appendEvents, createdOf, createRun, listRuns } from '../../store/runs.ts';
import { addShell, addShellSize } from '../../store/shells.ts';
import { withoutSyncs } from '../../store/testing/for-tests.ts';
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

function open(file: string): void {
  database?.close();
  database = new Database(file);
  withoutSyncs(database);
  blobs = new Blobs(database, join(data, 'blobs'));
}

beforeEach(() => {
  clock = new FastClock();
  data = mkdtempSync(join(tmpdir(), 'rolecall-prune-'));
  term = 0;
  open(join(data, 'store.db'));
  commit(database, enrolHost(HOST, {}, { id: 'a1' as HostId, serial: 'a', notAfter: 0, sealingKey: '' }));
});
afterEach(() => {
  clock[Symbol.dispose]();
  database.close();
  rmSync(data, { recursive: true });
});

const target = (): Prunable => ({ data, database, blobs });
const storedRuns = (): RunId[] =>
  listRuns(database, 10_000)
    .map(({ run }) => run)
    .sort();
const count = (table: string): number | undefined =>
  database.get<{ n: number }>(`SELECT count(*) AS n FROM ${table}`)?.n;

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

function addRun({ nodes = [], succeeded = nodes, outcome = 'ok', ...created }: RunOptions = {}): RunId {
  const run = `run-${String(++term).padStart(4, '0')}` as RunId;
  const defaults = { mode: 'apply', site: 's', operator: 'ann', intent: { is: 'converge' }, bundle: '0'.repeat(64) };
  const events = [
    { event: 'graph', instances: nodes.map((instance) => ({ instance })) },
    ...nodes.map((instance) => ({ event: 'ended', instance, outcome: succeeded.includes(instance) ? 'ok' : 'failed' })),
    ...(outcome === null ? [] : [{ event: 'finished', outcome, fault: null }]),
  ];
  commit(
    database,
    createRun({ event: 'created', run, term, ...defaults, ...created } as RunEventOf<'created'>),
    appendEvents(run, events as RunEvent[]),
  );
  return run;
}

const setApplied = (instance: string, run: RunId, catalog = ''): number =>
  database.run(
    "INSERT OR REPLACE INTO applied (site, instance, catalog, run) VALUES ('s', ?, ?, ?)",
    instance,
    catalog,
    run,
  );

describe('runs', () => {
  test('a new store keeps runs for 90 days, and the audit log forever', async () => {
    commit(database, recordDeed({ operator: 'ann', verb: 'runs.start', subject: addRun({ mode: 'plan' }) }));
    clock.advanceDays(2);
    const recent = addRun();
    clock.advanceDays(89);
    expect(await pruneOnce(target())).toMatchObject({ runs: 1 });
    expect([storedRuns(), count('run_event'), count('audit')]).toEqual([[recent], 3, 1]);
  });

  test('drift checks expire after a week', async () => {
    const plan = addRun({ mode: 'plan' });
    addRun({ mode: 'plan', intent: { is: 'check' }, outcome: 'changed' });
    clock.advanceDays(8);
    await pruneOnce(target());
    expect(storedRuns()).toEqual([plan]);
  });

  test('an upgraded store keeps all runs until an admin sets a retention period', async () => {
    const file = join(data, 'released.db');
    const released = new DatabaseSync(file);
    released.exec(readFileSync(new URL('../../store/fixtures/0.1.0.sql', import.meta.url), 'utf8'));
    released.close();
    open(file);
    const old = addRun();
    const before = storedRuns();
    clock.advanceDays(1_000);
    await pruneFully(target(), clock);
    expect([retentionOf(database), storedRuns()]).toEqual([undefined, before]);
    commit(database, setRetention(DAY_MS));
    await pruneOnce(target());
    expect(storedRuns()).toEqual(before.filter((run) => run !== old));
  });

  test.each<[string, () => readonly RunId[]]>([
    [
      'an open run and its plan',
      () => {
        const plan = addRun({ mode: 'plan' });
        return [plan, addRun({ plan, outcome: null })];
      },
    ],
    [
      'a recipe that holds a lock, and the run that it resumed',
      () => {
        const failed = { intent: { is: 'recipe' }, outcome: 'failed' };
        const first = addRun(failed);
        const second = addRun({ ...failed, resumes: first });
        database.run(
          "INSERT INTO lock (name, site, run, term, holder, since, kept) VALUES ('l', 's', ?, 1, 'h', 0, 1)",
          second,
        );
        return [first, second];
      },
    ],
    [
      'the last run of a job',
      () => {
        const run = addRun();
        database.run(
          "INSERT INTO job_record (site, use, job, state, run, at) VALUES ('s', 'db', 'j', 'begun', ?, 0)",
          run,
        );
        return [run];
      },
    ],
    [
      'the run that started an instance that never became healthy',
      () => {
        const run = addRun({ outcome: 'failed' });
        commit(database, recordInstanceOwner({ site: 's', instance: 'web@a' as InstanceId, run }));
        return [run];
      },
    ],
    [
      'a plan that waits for approval',
      () => {
        const plan = addRun({ mode: 'plan' });
        const request = { plan, digest: '' as Sha256, site: 's', hosts: 1, operator: 'ann', why: null, asked: 0 };
        commit(database, askApproval({ ...request, ends: Date.now() + 400 * DAY_MS }));
        return [plan];
      },
    ],
    ['a plan with changes that may have been saved', () => [addRun({ mode: 'plan', outcome: 'changed' })]],
    [
      'a run referenced by a table from a later release',
      () => {
        const run = addRun();
        database.exec(`CREATE TABLE later (detail TEXT); INSERT INTO later VALUES ('{"run":"${run}"}')`);
        return [run];
      },
    ],
  ])('keeps %s beyond the retention period', async (_, add) => {
    addRun({ mode: 'plan' });
    addRun({ site: 'other' });
    const needed = add();
    clock.advanceDays(365);
    await pruneOnce(target());
    expect(storedRuns()).toEqual(needed);
  });

  test('a partial backup of a cluster does not turn into a complete one', async () => {
    addRun({ intent: { is: 'recipe', ticket: 'ticket-1' }, outcome: 'failed' });
    const sha256 = blobs.put(Buffer.from('half a backup'));
    commit(database, addArtifact({ sha256, name: 'db', version: 'ticket-1', size: 1, added: 0, operator: 'host a' }));
    clock.advanceDays(365);
    await pruneFully(target(), clock);
    expect([isIncompleteBackup(database, sha256), blobs.has(sha256)]).toEqual([true, true]);
  });

  test('nightly backups of a site that never changes do not pile up', async () => {
    const apply = addRun({ nodes: ['db@a'] });
    setApplied('db@a', apply);
    for (let night = 0; night < 20; night++) addRun({ intent: { is: 'recipe' }, nodes: ['db.backup@-'] });
    clock.advanceDays(365);
    await pruneOnce(target());
    expect([storedRuns(), rollbackLimitOf(database, 's')]).toEqual([[apply], -1]);
  });

  test('stops the pass if a rollback of an expired run starts during it', async () => {
    const [old] = [addRun({ nodes: ['web@a'] }), addRun({ nodes: ['web@a'] })];
    clock.advanceDays(365);
    const pruning = pruneOnce(target());
    const read = database.each.bind(database);
    // State tables are read after the runs have been listed.
    database.each = (sql, ...values) => {
      if (term === 2) addRun({ mode: 'plan', intent: { is: 'undo', run: old } });
      return read(sql, ...values);
    };
    expect(await pruning).toMatchObject({ runs: 0 });
    expect(await pruneOnce(target())).toMatchObject({ runs: 0 });
    expect([term, rollbackLimitOf(database, 's')]).toEqual([3, -1]);
  });

  test('after any history, a rollback that is still allowed finds the same earlier runs', async () => {
    const instances = ['web@a', 'web@b', 'db@a'] as InstanceId[];
    const step = fc.record({
      is: fc.constantFrom('converge', 'converge', 'converge', 'undo', 'patch', 'recipe'),
      nodes: fc.subarray(instances, { minLength: 1 }),
      fails: fc.subarray(instances, { maxLength: 1 }),
      days: fc.constantFrom(0, 10, 50, 200),
      back: fc.nat(3),
    });
    const sourcesOf = (run: RunId, nodes: readonly InstanceId[]) => {
      const [history, created] = [new ApplyHistory(database), createdOf(database, run)];
      return nodes.map((node) =>
        [history.sourceOf(run, node), created && history.before(created, node)].map((past) => past?.created.run),
      );
    };
    let pruned = 0;
    const property = fc.asyncProperty(fc.array(step, { minLength: 10, maxLength: 25 }), async (steps) => {
      open(':memory:');
      const runs: { run: RunId; term: number; nodes: readonly InstanceId[]; sources: unknown }[] = [];
      const allowed = () => runs.filter((run) => run.term > rollbackLimitOf(database, 's'));
      for (const { is, fails, days, back, ...rest } of steps) {
        const undone = is === 'undo' ? allowed().at(-1 - back) : undefined;
        const nodes = undone?.nodes ?? rest.nodes;
        const intent = undone ? { is, run: undone.run } : { is: is === 'undo' ? 'converge' : is };
        const succeeded = nodes.filter((node) => !fails.includes(node));
        const run = addRun({ intent, nodes, succeeded });
        for (const node of succeeded) setApplied(node, run);
        runs.push({ run, term, nodes, sources: sourcesOf(run, nodes) });
        clock.advanceDays(days);
        if (days < 50) continue;
        pruned += (await pruneOnce(target())).runs;
        if (count('applied') !== 0) expect(allowed().length).toBeGreaterThanOrEqual(Math.min(5, runs.length));
        expect(storedRuns()).toEqual(expect.arrayContaining(allowed().map((kept) => kept.run)));
        for (const kept of allowed()) expect(sourcesOf(kept.run, kept.nodes)).toEqual(kept.sources);
      }
    });
    await fc.assert(property, { numRuns: 25, seed: 37 });
    expect(pruned).toBeGreaterThan(50);
  });
});

describe('blobs', () => {
  const upload = async (text: string): Promise<Sha256> => {
    const content = Buffer.from(text);
    await blobs.receive(hashOf(content), Readable.from([content]));
    return hashOf(content);
  };
  const hasFile = (hash: Sha256): boolean => existsSync(blobs.pathOf(hash));

  test('keeps an unreferenced upload for a day across passes and restarts, then deletes it', async () => {
    commit(database, setRetention(null));
    const hash = await upload('a refused bundle');
    await pruneOnce(target());
    clock.advanceDays(0.9);
    open(join(data, 'store.db'));
    await pruneOnce(target());
    expect(hasFile(hash)).toBe(true);
    clock.advanceDays(0.2);
    expect(await pruneOnce(target())).toMatchObject({ blobs: 1 });
    expect([hasFile(hash), count('unused_blob')]).toEqual([false, 0]);
  });

  test.each<[string, (hash: Sha256) => unknown]>([
    ['checking that it exists', (hash) => blobs.has(hash)],
    ['reading it', (hash) => blobs.get(hash)],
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
    const read = database.each.bind(database);
    database.each = (sql, ...values) => {
      blobs.has(hash);
      return read(sql, ...values);
    };
    await pruneOnce(target());
    expect(hasFile(hash)).toBe(true);
  });

  test('keeps applied catalogs, packs, artifacts and the bundles of retained runs, and deletes the rest', async () => {
    const [bundle, oldBundle, pack, artifact, named, oldNamed] = ['1', '2', '3', '4', '5', '6'].map((text) =>
      blobs.put(Buffer.from(text.repeat(5_000))),
    ) as [Sha256, Sha256, Sha256, Sha256, Sha256, Sha256];
    const catalog = blobs.putCatalog(HOST, Buffer.from('applied'), { granted: [named], named: [named] });
    const oldCatalog = blobs.putCatalog(HOST, Buffer.from('x'.repeat(5_000)), { granted: [], named: [oldNamed] });
    addRun({ mode: 'plan', bundle: oldBundle });
    addRun({ mode: 'plan' });
    setApplied('web@a', addRun({ bundle }), catalog);
    commit(
      database,
      addPack(pack, { pack, kind: 'x.y' as never, package: 'x', version: '1', bytes: 1 }),
      addArtifact({ sha256: artifact, name: 'tool', version: '1', size: 1, added: 0, operator: 'ann' }),
    );
    clock.advanceDays(365);
    await pruneFully(target(), clock);
    await pruneFully(target(), clock);
    for (const hash of [bundle, pack, artifact, named, catalog]) expect(hashOf(blobs.get(hash) ?? '')).toBe(hash);
    expect([oldBundle, oldCatalog, oldNamed].filter((hash) => blobs.has(hash))).toEqual([]);
    expect(readdirSync(join(data, 'blobs')).sort()).toEqual([pack, artifact, named].sort());
    expect([blobs.isGranted(HOST, catalog), count('blob_grant'), count('delta_base')]).toEqual([true, 1, 1]);
  });

  test('deduplicates catalogs that differ only by host', () => {
    const shared = Array.from({ length: 2_000 }, (_, i) => hashOf(`${i}`)).join();
    const catalogs = Array.from({ length: 100 }, (_, i) => Buffer.from(`web@host-${i} ${shared} 10.0.0.${i}`));
    const before = storeSize(database).bytes;
    const hashes = catalogs.map((content) => blobs.putCatalog(HOST, content, NO_NEEDS));
    expect(storeSize(database).bytes - before).toBeLessThan(2 * shared.length);
    expect(hashes.map((hash) => hashOf(blobs.get(hash) ?? ''))).toEqual(catalogs.map(hashOf));
    expect([readdirSync(join(data, 'blobs')), blobs.small(hashes[0] as Sha256)]).toEqual([[], undefined]);
  });
});

test('deletes expired commands and their output, but keeps running ones', async () => {
  const running = addRun({ outcome: null });
  for (const id of ['ended', 'running']) commit(database, addCommand({ id, host: HOST, operator: 'ann', argv: [] }));
  commit(database, addShell('ended', true), addShellSize('ended', 1, { columns: 80, rows: 24 }));
  commit(database, endCommand('ended', { exitCode: 0, signal: null }));
  for (const name of ['ended', 'running', `${running}/web@a`, 'run-over/web@a']) {
    const bytes = Buffer.alloc(name === 'ended' ? 5_000_000 : 10);
    storeOutput(database, HOST, { of: name, stream: 'stdout', offset: 0, bytes } as OutputChunk);
  }
  await pruneOnce(target());
  expect(count('output_stream')).toBe(4);
  clock.advanceDays(91);
  await pruneOnce(target());
  expect([...readOutput(database, '')].map(({ of }) => of).sort()).toEqual([`${running}/web@a`, 'running']);
  expect(database.all('SELECT id FROM command')).toEqual([{ id: 'running' }]);
  expect(storeSize(database).bytes).toBeLessThan(1_000_000);
});
