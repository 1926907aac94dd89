import type { HostName, RunEvent, RunId } from '@rolecall/protocol';
import { recordJobStart } from '../../store/applied/jobs.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { advanceTermAfterRestore } from '../../store/runs/leases.ts';
import { appendEvents, createRun } from '../../store/runs/runs.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { recallJobs } from './recall-jobs.ts';

const run = '20260101-000000-aaaaa' as RunId;
const assignment = `${run}/db.schema@-/job/1`;
const catalog = 'c'.repeat(64);
let database: Database;
let sent: object[];
const hub = { send: (host: HostName, message: object) => sent.push({ host, ...message }) > 0 };
const recall = async (host: string) => recallJobs({ database, hub: hub as never }, host as HostName);

beforeEach(async () => {
  database = await openSqlite(':memory:');
  sent = [];
  await commit(
    database,
    createRun({
      event: 'created',
      intent: { is: 'converge' },
      mode: 'apply',
      site: 's',
      operator: 'ann',
      run,
    } as never),
  );
  await commit(
    database,
    recordJobStart({ site: 's', use: 'db', job: 'schema', key: null, run, host: 'a', assignment } as never),
  );
  const node = {
    instance: 'db.schema@-',
    after: [],
    catalog,
    secrets: [],
    position: 0,
    parts: [],
    locks: [],
    formerly: [],
    job: { hosts: ['a'] },
  };
  const events = [
    { event: 'graph', instances: [node] },
    { event: 'assigned', instance: 'db.schema@-', assignment, catalog },
  ];
  await commit(database, appendEvents(run, events as unknown as RunEvent[]));
});
afterEach(async () => database.close());

test("recalls a job's result only after a controller restore, and only if its run has ended", async () => {
  const ended = async () =>
    commit(database, appendEvents(run, [{ event: 'finished', outcome: 'failed', fault: null }]));
  await commit(database, advanceTermAfterRestore(5_000_000));
  await recall('a');
  expect(sent).toEqual([]);
  await ended();
  await recall('b');
  expect(sent).toEqual([]);
  await recall('a');
  expect(sent).toEqual([{ host: 'a', type: 'apply', assignment, catalog, sealed: [], term: 5_000_000, notAfter: 0 }]);
  await database.run('UPDATE obeyed_term SET restored = 0');
  await recall('a');
  expect(sent).toHaveLength(1);
});
