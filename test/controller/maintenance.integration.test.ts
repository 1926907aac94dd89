import { execFile } from 'node:child_process';
import { existsSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { jest } from '@jest/globals';
import { hashOf } from '@rolecall/compiler/hash';
import type { RunEvent, RunEventOf, RunId } from '@rolecall/protocol';
import { connect } from '../../packages/cli/src/client/client.ts';
import { filterAsync } from '../../packages/controller/src/async-arrays.ts';
import { restoreBackup } from '../../packages/controller/src/content/backup/restore.ts';
import { Blobs } from '../../packages/controller/src/content/blobs/blobs.ts';
import { Maintenance } from '../../packages/controller/src/content/maintenance/maintenance.ts';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import {
  appendEvents,
  createdOf,
  createRun,
  eventsOf,
  listRuns,
} from '../../packages/controller/src/store/runs/runs.ts';
import { openSqlite } from '../../packages/controller/src/store/sqlite/engine.ts';
import { runScript, withoutSyncs } from '../../packages/controller/src/store/testing/for-tests.ts';
import { LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { FastClock } from '../../packages/controller/src/testing/pruning.ts';
import { findDataProblems } from '../../packages/protocol/src/problems/data.ts';

const BIN = join(import.meta.dirname, '../../packages/controller/bin/controller.js');
const NOTES = 50;

let live: LiveController;
beforeEach(async () => {
  live = await LiveController.open();
});
afterEach(() => live.close());

const client = () => connect({ by: 'https', url: new URL(live.url), token: live.operator, ca: live.ca });
const cli = async (...args: string[]): Promise<string> =>
  (await promisify(execFile)(process.execPath, [BIN, '--data', live.data, ...args])).stdout;

/** Adds finished plans, each with its own bundle. */
const addPlans = async (prefix: string, count: number): Promise<void> =>
  live.inStore(async (database) => {
    await withoutSyncs(database);
    const blobs = new Blobs(database, join(live.data, 'blobs'));
    const notes = Array<RunEvent>(NOTES).fill({ event: 'noted', about: 'x', note: 'y'.repeat(500) });
    for (let i = 0; i < count; i++) {
      const run = `${prefix}-${i}` as RunId;
      const bundle = await blobs.put(Buffer.from(run.repeat(500)));
      const created = {
        event: 'created',
        run,
        mode: 'plan',
        site: 's',
        operator: 'ann',
        intent: { is: 'converge' },
        bundle,
      };
      await commit(
        database,
        createRun(created as RunEventOf<'created'>),
        appendEvents(run, [...notes, { event: 'finished', outcome: 'ok', fault: null }]),
      );
    }
  });

test('a backup taken during pruning restores complete runs with all their bundles', async () => {
  using clock = new FastClock();
  await addPlans('old', 100);
  await live.call('data.retain', { keepMs: 5 * 86_400_000 });
  clock.advanceDays(4);
  await addPlans('new', 20);
  const backups: Buffer[] = [];
  // The first pass deletes runs and compacts bundles, and the second deletes blobs.
  for (const expected of [{ runs: 100 }, { blobs: 100 }]) {
    clock.advanceDays(1.5);
    const [backup, pruned] = await Promise.all([buffer(client().backup()), client().call('data.prune', {})]);
    expect(pruned).toMatchObject(expected);
    backups.push(backup);
  }
  for (const [i, backup] of backups.entries()) {
    const restored = join(live.folder, `restored-${i}`);
    await restoreBackup(restored, 'backup', Readable.from([backup]));
    const database = await openSqlite(join(restored, 'store.db'));
    const blobs = new Blobs(database, join(restored, 'blobs'));
    const runs = (await listRuns(database, 1_000)).map(({ run }) => run);
    const isComplete = async (run: RunId): Promise<boolean> => {
      const bundle = (await createdOf(database, run))?.bundle;
      return (
        (await eventsOf(database, run)).length === NOTES + 2 &&
        bundle !== undefined &&
        hashOf((await blobs.get(bundle)) ?? '') === bundle
      );
    };
    expect([
      runs.filter((run) => run.startsWith('new')).length,
      await filterAsync(runs, async (run) => !(await isComplete(run))),
    ]).toEqual([20, []]);
    await database.close();
  }
  expect(existsSync(join(live.data, 'blobs', live.files.bundle.sha256))).toBe(true);
});

test('passes repeat while the controller runs', async () => {
  using clock = new FastClock();
  await addPlans('old', 1);
  await live.stop();
  const database = await openSqlite(join(live.data, 'store.db'));
  const timeouts = jest.spyOn(globalThis, 'setTimeout');
  const log = { info: () => {}, error: () => {} };
  const blobs = new Blobs(database, join(live.data, 'blobs'));
  const maintenance = new Maintenance({ data: live.data, database, blobs, log, published: async () => new Set() });
  try {
    const remaining: number[] = [];
    for (const days of [89, 2]) {
      clock.advanceDays(days);
      await timeouts.mock.calls.findLast(([, ms = 0]) => ms >= 600_000)?.[0]();
      remaining.push((await listRuns(database, 9)).length);
    }
    expect(remaining).toEqual([1, 0]);
    expect(timeouts.mock.calls.filter(([, ms]) => ms === 6 * 3_600_000)).toHaveLength(2);
  } finally {
    for (const { value } of timeouts.mock.results) clearTimeout(value as NodeJS.Timeout);
    timeouts.mockRestore();
    await maintenance.close();
    await database.close();
  }
});

test('doctor suggests a retention period for an upgraded store until one is set', async () => {
  await live.inStore(async (database) => database.run('DELETE FROM retention'));
  await expect(cli('doctor')).rejects.toMatchObject({
    stdout: expect.stringContaining(`controller --data ${live.data} data retention 90d`),
  });
  await cli('data', 'retention', 'forever');
  expect(findDataProblems(await client().call('data.status', {}))).toEqual([]);
  expect(await client().call('audit.list', { limit: 1 })).toMatchObject([{ verb: 'data.retain', subject: 'forever' }]);
  await expect(client().call('data.retain', { keepMs: 1_000 })).rejects.toMatchObject({ code: 'malformed' });
  expect(await cli('data', 'status')).toMatch(/^integrity +ok .*\n.*\nretention +forever$/m);
});

test('doctor reports an artifact whose file is gone', async () => {
  const { sha256 } = live.files.bundle;
  await client().call('offline.agent', {});
  await client().call('artifacts.begin', { sha256, size: 1, name: 'tool', version: '1' });
  rmSync(join(live.data, 'blobs', sha256));
  expect(findDataProblems(await client().call('data.status', {}))).toMatchObject([
    { what: expect.stringMatching(/are missing from .*blobs: 1$/) },
  ]);
});

test('compact shrinks a store created by an earlier release', async () => {
  await live.stop();
  await live.inStore(async (database) =>
    runScript(
      database,
      'PRAGMA auto_vacuum = NONE; VACUUM; CREATE TABLE big AS SELECT zeroblob(9000000); DROP TABLE big',
    ),
  );
  const size = () => statSync(join(live.data, 'store.db')).size;
  expect(size()).toBeGreaterThan(9_000_000);
  await cli('data', 'compact');
  expect(size()).toBeLessThan(1_000_000);
  await live.start();
});
