import type { RunId, UseName } from '@rolecall/protocol';
import { commit } from '../core/commit.ts';
import { openSqlite } from '../sqlite/engine.ts';
import { type JobRecord, type JobState, jobRecord, lastSuccessWith, recordJobEnd, recordJobStart } from './jobs.ts';

const JOB = { site: 'prod', use: 'app' as UseName, job: 'migrate' as JobRecord['job'] };

/** Each case starts with a record without earlier keys, as the migration leaves it: key A succeeded in run r0. */
test.each<[string, readonly (readonly [string | null, JobState])[], readonly (string | undefined)[]]>([
  ['no other attempt', [], ['r0', undefined]],
  ['B failed', [['B', 'failed']], ['r0', undefined]],
  ['B was interrupted', [['B', 'interrupted']], [undefined, undefined]],
  ['B succeeded', [['B', 'succeeded']], [undefined, 'rB']],
  [
    'B succeeded and C failed',
    [
      ['B', 'succeeded'],
      ['C', 'failed'],
    ],
    [undefined, 'rB'],
  ],
  [
    'B succeeded and was marked for a retry',
    [
      ['B', 'succeeded'],
      [null, 'failed'],
    ],
    [undefined, undefined],
  ],
  [
    'A was marked for a retry and B failed',
    [
      [null, 'failed'],
      ['B', 'failed'],
    ],
    [undefined, undefined],
  ],
])('finds the last success of the keys A and B after: %s', async (_, attempts, expected) => {
  const database = await openSqlite(':memory:');
  await database.run(
    "INSERT INTO job_record (site, use, job, state, key, run, at) VALUES ('prod', 'app', 'migrate', 'succeeded', 'A', 'r0', 1)",
  );
  for (const [key, state] of attempts) {
    if (key !== null)
      await commit(database, recordJobStart({ ...JOB, key, run: `r${key}` as RunId, host: null, assignment: null }));
    await commit(database, recordJobEnd(JOB, state));
  }
  const record = await jobRecord(database, JOB.site, JOB.use, JOB.job);
  await database.close();
  expect([lastSuccessWith(record, 'A'), lastSuccessWith(record, 'B')]).toEqual(expected);
});
