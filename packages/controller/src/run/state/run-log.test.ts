import type { RunEvent, RunId } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { defineWrite } from '../../store/core/write.ts';
import { appendEvents, eventsOf } from '../../store/runs/runs.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { RunLog } from './run-log.ts';

const run = '20260101-000000-aaaa' as RunId;
const CANCELLING: RunEvent = { event: 'cancelling', operator: 'ada' };
const fail = defineWrite(async () => {
  throw new Error('no');
});

let database: Database;
beforeEach(async () => {
  database = await openSqlite(':memory:');
  await database.run("INSERT INTO run (id, mode, site, operator, started) VALUES (?, 'apply', 's', 'ada', 0)", run);
});
afterEach(() => database.close());

test('keeps its state consistent with the stored events, whatever is written or fails concurrently', async () => {
  const actions = {
    append: (log: RunLog) => log.append(CANCELLING),
    batched: (log: RunLog) => log.appendTogether([CANCELLING, CANCELLING]),
    failing: (log: RunLog) => log.appendAll([CANCELLING], fail()),
    foreign: (log: RunLog) => commit(database, appendEvents(run, [CANCELLING])).then(() => log.catchUp()),
    catchUp: (log: RunLog) => log.catchUp(),
  };
  await fc.assert(
    fc.property(fc.array(fc.array(fc.constantFrom(...Object.values(actions))), { maxLength: 4 }), async (rounds) => {
      await database.run('DELETE FROM run_event');
      const log = await RunLog.open(database, run);
      for (const round of rounds) {
        await Promise.allSettled(round.map((action) => action(log)));
        const stored = (await eventsOf(database, run)).length;
        expect([log.state.cancelling, log.expectedState.cancelling]).toEqual([stored, stored]);
      }
    }),
  );
});

test('includes queued events only in the expected state', async () => {
  const log = await RunLog.open(database, run);
  const appended = log.append(CANCELLING);
  expect([log.state.cancelling, log.expectedState.cancelling]).toEqual([0, 1]);
  await appended;
  expect(log.state.cancelling).toBe(1);
});

test('stores nothing after the last event of a run', async () => {
  const log = await RunLog.open(database, run);
  await log.append({ event: 'created', run, mode: 'plan' } as RunEvent);
  await Promise.all([log.append({ event: 'finished', outcome: 'ok', fault: null }), log.append(CANCELLING)]);
  expect((await eventsOf(database, run)).map(({ body }) => body.event)).toEqual(['created', 'finished']);
  expect(log.state.cancelling).toBe(0);
});

test('wakes waiters after a commit but not after a rollback', async () => {
  const log = await RunLog.open(database, run);
  await expect(log.appendAll([CANCELLING], fail())).rejects.toThrow('no');
  expect(log.changed.count).toBe(0);
  await log.append(CANCELLING);
  expect(log.changed.count).toBe(1);
});
