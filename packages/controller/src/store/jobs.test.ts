import { DatabaseSync } from 'node:sqlite';
import type { RunId, UseName } from '@rolecall/protocol';
import type { Database } from './database.ts';
import { type JobRecord, type JobState, jobRecord, lastSuccessWith, recordJobEnd, recordJobStart } from './jobs.ts';
import { earlierJobKeysSchema, jobSchema } from './schema/jobs.ts';

const JOB = { site: 'prod', use: 'app' as UseName, job: 'migrate' as JobRecord['job'] };

/** Each case starts with a record from before the migration: key A succeeded in run r0. */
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
])('finds the last success of the keys A and B after: %s', (_, attempts, expected) => {
  using sqlite = new DatabaseSync(':memory:');
  sqlite.exec(`${jobSchema.sql}
    INSERT INTO job_record (site, use, job, state, key, run, at) VALUES ('prod', 'app', 'migrate', 'succeeded', 'A', 'r0', 1);
    ${earlierJobKeysSchema.sql}`);
  const database = {
    get: (sql: string, ...values: string[]) => sqlite.prepare(sql).get(...values),
    run: (sql: string, ...values: string[]) => sqlite.prepare(sql).run(...values),
  } as unknown as Database;
  for (const [key, state] of attempts) {
    if (key !== null)
      recordJobStart({ ...JOB, key, run: `r${key}` as RunId, host: null, assignment: null }).applyTo(database);
    recordJobEnd(JOB, state).applyTo(database);
  }
  const record = jobRecord(database, JOB.site, JOB.use, JOB.job);
  expect([lastSuccessWith(record, 'A'), lastSuccessWith(record, 'B')]).toEqual(expected);
});
