import type { AssignmentId, HostName, InstanceId, JobName, Json, RunId, UseName } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/**
 * A `begun` job may still be running on its host, and an `interrupted` one was cut off partway. In both cases it is
 * unknown whether the job took effect.
 */
export type JobState = 'begun' | 'interrupted' | 'succeeded' | 'failed';

/** A site's persistent record of one job. */
export interface JobRecord {
  readonly site: string;
  readonly use: UseName;
  readonly job: JobName;
  readonly state: JobState;
  /** The key of the last attempt. */
  readonly key: string | null;
  readonly run: RunId;
  /** The host it was assigned to, or null if it turned out to be done already. */
  readonly host: HostName | null;
  readonly assignment: AssignmentId | null;
  /** True once the host has accepted the assignment. */
  readonly accepted: boolean;
  /** Time of the last state change, in epoch milliseconds. */
  readonly at: number;
  /** Output of the job's last command in its last successful attempt, if the job derives a result from it. */
  readonly printed: string | null;
  /** The result of the last successful attempt. */
  readonly output: Json | undefined;
  /** The latest keys that it succeeded with before `key`, newest first. */
  readonly earlierKeys: readonly string[];
  /** The run in which the first of `earlierKeys` succeeded. Null once a later key has succeeded. */
  readonly earlierRun: RunId | null;
}

const MAX_EARLIER_KEYS = 50;

interface Row extends Omit<JobRecord, 'accepted' | 'output' | 'earlierKeys' | 'earlierRun'> {
  readonly earlier_keys: string;
  readonly earlier_run: RunId | null;
  readonly accepted: number;
  readonly output: string | null;
}

const asRecord = ({ accepted, output, earlier_keys, earlier_run, ...row }: Row): JobRecord => ({
  ...row,
  earlierKeys: JSON.parse(earlier_keys) as readonly string[],
  earlierRun: earlier_run,
  accepted: accepted === 1,
  output: output === null ? undefined : (JSON.parse(output) as Json),
});

export const jobRecord = (database: Database, site: string, use: string, job: string): JobRecord | undefined => {
  const row = database.get<Row>('SELECT * FROM job_record WHERE site = ? AND use = ? AND job = ?', ...[site, use, job]);
  return row === undefined ? undefined : asRecord(row);
};

export const jobRecords = (database: Database): readonly JobRecord[] =>
  database.all<Row>('SELECT * FROM job_record ORDER BY site, use, job').map(asRecord);

/** Returns the run of the job's last success, if that had this key. Failures with other keys since then don't matter. */
export function lastSuccessWith(record: JobRecord | undefined, key: string | null): RunId | undefined {
  if (record === undefined) return undefined;
  if (record.key === key) return record.state === 'succeeded' ? record.run : undefined;
  return record.state === 'failed' && record.earlierKeys[0] === key ? (record.earlierRun ?? undefined) : undefined;
}

/** Call before the record is overwritten with `key`. */
function rememberSuccess(database: Database, { site, use, job }: Named, key: string | null): void {
  const record = jobRecord(database, site, use, job);
  if (record?.state !== 'succeeded' || record.key === null || record.key === key) return;
  const keys = [...new Set([record.key, ...record.earlierKeys])].slice(0, MAX_EARLIER_KEYS);
  database.run(
    'UPDATE job_record SET earlier_keys = ?, earlier_run = run WHERE site = ? AND use = ? AND job = ?',
    ...[JSON.stringify(keys), site, use, job],
  );
}

type StartedJob = Pick<JobRecord, 'site' | 'use' | 'job' | 'key' | 'run' | 'host' | 'assignment'>;

/** Call before dispatching a job. From then on it may have taken effect, until its result is known. */
export const recordJobStart = defineWrite(
  (database: Database, { site, use, job, key, run, host, assignment }: StartedJob): void => {
    rememberSuccess(database, { site, use, job }, key);
    database.run(
      `INSERT INTO job_record (site, use, job, state, key, run, host, assignment, at) VALUES (?, ?, ?, 'begun', ?, ?, ?, ?, ?)
       ON CONFLICT (site, use, job) DO UPDATE SET state = 'begun', key = excluded.key, run = excluded.run, host = excluded.host,
         assignment = excluded.assignment, accepted = 0, at = excluded.at`,
      ...[site, use, job, key, run, host, assignment, Date.now()],
    );
  },
);

type Named = Pick<JobRecord, 'site' | 'use' | 'job'>;

/** Records how the last attempt ended. Passing `printed` invalidates the previous result. */
export const recordJobEnd = defineWrite(
  (database: Database, { site, use, job }: Named, state: JobState, printed?: string): void => {
    const resetOutput = printed === undefined ? '' : ', printed = ?, output = NULL';
    const resetEarlier = state === 'succeeded' ? ', earlier_run = NULL' : '';
    database.run(
      `UPDATE job_record SET state = ?, at = ?${resetOutput}${resetEarlier} WHERE site = ? AND use = ? AND job = ?`,
      ...[state, Date.now(), ...(printed === undefined ? [] : [printed]), site, use, job],
    );
  },
);

/** Stores the result derived from the job's printed output. */
export const recordJobOutput = defineWrite((database: Database, { site, use, job }: Named, output: Json): void => {
  const sql = 'UPDATE job_record SET output = ? WHERE site = ? AND use = ? AND job = ?';
  database.run(sql, JSON.stringify(output), site, use, job);
});

/** Moves the job records of a renamed use. */
export const renameJobs = defineWrite((database: Database, site: string, from: string, to: string): void => {
  database.run('UPDATE OR IGNORE job_record SET use = ? WHERE site = ? AND use = ?', to, site, from);
});

/** Returns the applied instances of a site that have not been applied since this job last ran or was found done. */
export const appliedBeforeJob = (database: Database, { site, use, job }: Named): ReadonlySet<InstanceId> =>
  new Set(
    database
      .all<{ instance: InstanceId }>(
        `SELECT instance FROM applied JOIN run ON run.id = applied.run
         WHERE applied.site = ? AND run.finished < (SELECT at FROM job_record WHERE site = ? AND use = ? AND job = ?)`,
        ...[site, site, use, job],
      )
      .map(({ instance }) => instance),
  );

/** Records a job as succeeded because it was already done and didn't need to run. It keeps the run that did the work. */
export const jobFoundDone = defineWrite(
  (database: Database, { site, use, job, key, run }: Pick<JobRecord, 'site' | 'use' | 'job' | 'key' | 'run'>): void => {
    const doneIn = key === null ? undefined : lastSuccessWith(jobRecord(database, site, use, job), key);
    rememberSuccess(database, { site, use, job }, key);
    database.run(
      `INSERT INTO job_record (site, use, job, state, key, run, at) VALUES (?, ?, ?, 'succeeded', ?, ?, ?)
       ON CONFLICT (site, use, job) DO UPDATE SET state = 'succeeded', key = excluded.key, run = excluded.run,
         earlier_run = NULL, at = iif(state = 'succeeded' AND key IS excluded.key, at, excluded.at)`,
      ...[site, use, job, key, doneIn ?? run, Date.now()],
    );
  },
);

export const jobAccepted = defineWrite((database: Database, assignment: AssignmentId): void => {
  database.run('UPDATE job_record SET accepted = 1 WHERE assignment = ?', assignment);
});

/** Returns the job whose last attempt has this assignment id, if its outcome is still unknown. */
export const openJob = (database: Database, assignment: AssignmentId): JobRecord | undefined => {
  const row = database.get<Row>(
    "SELECT * FROM job_record WHERE assignment = ? AND state IN ('begun', 'interrupted')",
    assignment,
  );
  return row === undefined ? undefined : asRecord(row);
};

/** Returns the jobs that may still be running on a host even though their runs have finished. */
export const jobsLeftOpen = (
  database: Database,
  host: HostName,
): readonly { readonly run: RunId; readonly assignment: AssignmentId }[] =>
  database.all(
    `SELECT run, assignment FROM job_record WHERE host = ? AND state = 'begun' AND assignment IS NOT NULL
       AND run IN (SELECT id FROM run WHERE finished IS NOT NULL)`,
    host,
  );

/** Deletes the job records of a removed cluster, so that a new cluster with the same name starts from scratch. */
export const forgetJobs = (database: Database, site: string, use: UseName): void => {
  database.run('DELETE FROM job_record WHERE site = ? AND use = ?', site, use);
};
