import type { InstanceId, LockName, RunEventOf, RunId } from '@rolecall/protocol';
import { Database } from './database.ts';
import {
  dropKept,
  type Holder,
  heldLocks,
  keepLocks,
  locksHeldByOthers,
  openHolders,
  releaseLocks,
  takeLocks,
} from './locks.ts';
import { createRun } from './runs.ts';

const [first, second] = ['20260101-000000-aaaaa', '20260101-000000-bbbbb'] as RunId[] as [RunId, RunId];
const SCHEMA = 'cluster:db:schema' as LockName;
const [job, other] = ['db.schema@-', 'db.other@-'] as InstanceId[] as [InstanceId, InstanceId];
const by = (run: RunId, holder: InstanceId, site = 's'): Holder => ({ site, run, term: 1, holder });

let database: Database;
beforeEach(() => {
  database = new Database(':memory:');
  const created = { event: 'created', intent: { is: 'converge' }, mode: 'apply', site: 's', operator: 'ann' };
  for (const run of [first, second])
    createRun({ ...created, run } as unknown as RunEventOf<'created'>).applyTo(database);
});
afterEach(() => database.close());

/** Simulates a job that was dispatched and then ended in its run with an unknown outcome. */
function abandon(run: RunId, holder: InstanceId): void {
  takeLocks(database, by(run, holder), [SCHEMA]);
  keepLocks(run, holder).applyTo(database);
  expect(heldLocks(database)).toMatchObject([{ holder, kept: true, open: true }]);
  expect(openHolders(database, run)).toEqual([holder]);
  releaseLocks(run, [holder]).applyTo(database);
  expect(openHolders(database, run)).toEqual([]);
}

describe('a lock kept for a holder that has ended in an active run', () => {
  test('blocks others, including in the same run, and is no longer open', () => {
    abandon(first, job);
    expect(locksHeldByOthers(database, first)).toMatchObject([{ holder: job, kept: true, open: false }]);
    expect(takeLocks(database, by(first, other), [SCHEMA])).toBe(false);
    expect(takeLocks(database, by(second, other, 't'), [SCHEMA])).toBe(false);
  });

  test('passes to a later attempt of the same job', () => {
    abandon(first, job);
    expect(takeLocks(database, by(second, job), [SCHEMA])).toBe(true);
    expect(heldLocks(database)).toMatchObject([{ run: second, holder: job, kept: true, open: true }]);
    expect(locksHeldByOthers(database, second)).toEqual([]);
  });

  test('is released as soon as the outcome is known', () => {
    abandon(first, job);
    dropKept('s', job).applyTo(database);
    expect(heldLocks(database)).toEqual([]);
  });
});

test('a lock whose outcome is known early is released when the run sees its holder end', () => {
  takeLocks(database, by(first, job), [SCHEMA]);
  keepLocks(first, job).applyTo(database);
  dropKept('s', job).applyTo(database);
  expect(heldLocks(database)).toMatchObject([{ kept: false, open: true }]);
  releaseLocks(first, openHolders(database, first)).applyTo(database);
  expect(heldLocks(database)).toEqual([]);
});
