import type { HostName, RunEvent, RunId } from '@rolecall/protocol';
import { Database } from '../../store/database.ts';
import { recordJobStart } from '../../store/jobs.ts';
import { advanceTermAfterRestore } from '../../store/leases.ts';
import { appendEvents, createRun } from '../../store/runs.ts';
import { recallJobs } from './recall-jobs.ts';

const run = '20260101-000000-aaaaa' as RunId;
const assignment = `${run}/db.schema@-/job/1`;
const catalog = 'c'.repeat(64);
let database: Database;
let sent: object[];
const hub = { send: (host: HostName, message: object) => sent.push({ host, ...message }) > 0 };
const recall = (host: string) => recallJobs({ database, hub: hub as never }, host as HostName);

beforeEach(() => {
  database = new Database(':memory:');
  sent = [];
  createRun({
    event: 'created',
    intent: { is: 'converge' },
    mode: 'apply',
    site: 's',
    operator: 'ann',
    run,
  } as never).applyTo(database);
  recordJobStart({ site: 's', use: 'db', job: 'schema', key: null, run, host: 'a', assignment } as never).applyTo(
    database,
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
  appendEvents(run, events as unknown as RunEvent[]).applyTo(database);
});
afterEach(() => database.close());

test("recalls a job's result only after a controller restore, and only if its run has ended", () => {
  const ended = () => appendEvents(run, [{ event: 'finished', outcome: 'failed', fault: null }]).applyTo(database);
  advanceTermAfterRestore(5_000_000).applyTo(database);
  recall('a');
  expect(sent).toEqual([]);
  ended();
  recall('b');
  expect(sent).toEqual([]);
  recall('a');
  expect(sent).toEqual([{ host: 'a', type: 'apply', assignment, catalog, sealed: [], term: 5_000_000, notAfter: 0 }]);
  database.run('UPDATE obeyed_term SET restored = 0');
  recall('a');
  expect(sent).toHaveLength(1);
});
