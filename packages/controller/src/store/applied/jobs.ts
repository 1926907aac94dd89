import { hash } from 'node:crypto';
import type { AssignmentId, HostName, InstanceId, JobName, Json, RunId, UseName } from '@rolecall/protocol';
import type { Insertable, NotNull, Selectable } from 'kysely';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { isIn } from '../core/sql.ts';
import { defineStatement, pluck } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { applyWrite, defineBulkWrite, defineWrite } from '../core/write.ts';
import { Records } from '../records.ts';
import type { Tables } from '../tables/tables.ts';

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

type Row = Selectable<Tables['job_record']>;

const asRecord = ({ accepted, output, earlier_keys, earlier_run, ...row }: Row): JobRecord => ({
  ...row,
  earlierKeys: JSON.parse(earlier_keys) as readonly string[],
  earlierRun: earlier_run,
  accepted: accepted === 1,
  output: output === null ? undefined : (JSON.parse(output) as Json),
});

const jobsOfUse = defineLookup(
  (reader, uses, site) =>
    reader.query
      .selectFrom('job_record')
      .selectAll()
      .where('site', '=', site)
      .where(isIn(reader, 'use', uses)),
  ({ use }) => use,
);

export async function jobRecord(
  reader: Reader,
  site: string,
  use: string,
  job: string,
): Promise<JobRecord | undefined> {
  const row = (await jobsOfUse(reader, use, site)).find((candidate) => candidate.job === job);
  return row && asRecord(row);
}

export async function jobRecords({ query }: Reader): Promise<readonly JobRecord[]> {
  const rows = await query.selectFrom('job_record').selectAll().orderBy('site').orderBy('use').orderBy('job').execute();
  return rows.map(asRecord);
}

/** Returns the run of the job's last success, if that had this key. Failures with other keys since then don't matter. */
export function lastSuccessWith(record: JobRecord | undefined, key: string | null): RunId | undefined {
  if (record === undefined) return undefined;
  if (record.key === key) return record.state === 'succeeded' ? record.run : undefined;
  return record.state === 'failed' && record.earlierKeys[0] === key ? (record.earlierRun ?? undefined) : undefined;
}

/** Returns the columns that remember the record's success once it is overwritten with `key`. */
function earlierSuccess(record: JobRecord | undefined, key: string | null): Partial<Row> {
  if (record?.state !== 'succeeded' || record.key === null || record.key === key) return {};
  const keys = [...new Set([record.key, ...record.earlierKeys])].slice(0, MAX_EARLIER_KEYS);
  return { earlier_keys: JSON.stringify(keys), earlier_run: record.run };
}

/** Adds a record, or updates the given columns. */
async function putJob({ query }: Transaction, row: Insertable<Tables['job_record']>): Promise<void> {
  await query
    .insertInto('job_record')
    .values(row)
    .onConflict((conflict) => conflict.columns(['site', 'use', 'job']).doUpdateSet(row))
    .execute();
}

type StartedJob = Pick<JobRecord, 'site' | 'use' | 'job' | 'key' | 'run' | 'host' | 'assignment'>;

/** Call before dispatching a job. From then on it may have taken effect, until its result is known. */
export const recordJobStart = defineWrite(
  async (transaction: Transaction, { site, use, job, key, run, host, assignment }: StartedJob): Promise<void> => {
    const earlier = earlierSuccess(await jobRecord(transaction, site, use, job), key);
    await putJob(transaction, {
      ...earlier,
      site,
      use,
      job,
      state: 'begun',
      key,
      run,
      host,
      assignment,
      accepted: 0,
      at: Date.now(),
    });
  },
);

type Named = Pick<JobRecord, 'site' | 'use' | 'job'>;

/** Records how the last attempt ended. Passing `printed` invalidates the previous result. */
export const recordJobEnd = defineStatement(
  ({ query }: Transaction, { site, use, job }: Named, state: JobState, printed?: string) =>
    query
      .updateTable('job_record')
      .set({
        state,
        at: Date.now(),
        ...(printed !== undefined && { printed, output: null }),
        ...(state === 'succeeded' && { earlier_run: null }),
      })
      .where(({ and }) => and({ site, use, job })),
);

/** Stores the result derived from the job's printed output. */
export const recordJobOutput = defineStatement(({ query }: Transaction, { site, use, job }: Named, output: Json) =>
  query
    .updateTable('job_record')
    .set({ output: JSON.stringify(output) })
    .where(({ and }) => and({ site, use, job })),
);

/** Moves the job records of a renamed use, except for jobs that already have a record under the new name. */
export const renameJobs = defineStatement(({ query }: Transaction, site: string, from: string, to: string) => {
  const taken = query
    .selectFrom('job_record')
    .select('job')
    .where('site', '=', site)
    .where('use', '=', to as UseName);
  return query
    .updateTable('job_record')
    .set({ use: to as UseName })
    .where('site', '=', site)
    .where('use', '=', from as UseName)
    .where('job', 'not in', taken);
});

/** Returns the applied instances of a site that have not been applied since this job last ran or was found done. */
export async function appliedBeforeJob({ query }: Reader, { site, use, job }: Named): Promise<ReadonlySet<InstanceId>> {
  const ranAt = query
    .selectFrom('job_record')
    .select('at')
    .where(({ and }) => and({ site, use, job }));
  const earlier = query
    .selectFrom('applied')
    .innerJoin('run', 'run.id', 'applied.run')
    .select('instance')
    .where('applied.site', '=', site)
    .where('run.finished', '<', ranAt)
    .orderBy('instance');
  return new Set(await pluck('instance', earlier));
}

/** Records a job as succeeded because it was already done and didn't need to run. It keeps the run that did the work. */
export const jobFoundDone = defineWrite(
  async (
    transaction: Transaction,
    { site, use, job, key, run }: Pick<JobRecord, 'site' | 'use' | 'job' | 'key' | 'run'>,
  ): Promise<void> => {
    const record = await jobRecord(transaction, site, use, job);
    const doneIn = key === null ? undefined : lastSuccessWith(record, key);
    const at = record?.state === 'succeeded' && record.key === key ? record.at : Date.now();
    await putJob(transaction, {
      ...earlierSuccess(record, key),
      site,
      use,
      job,
      state: 'succeeded',
      key,
      run: doneIn ?? run,
      earlier_run: null,
      at,
    });
  },
);

export const jobAccepted = defineBulkWrite(
  { key: (assignment: AssignmentId) => `assignment ${assignment}`, repeats: true },
  async (transaction, calls) => {
    await transaction.query
      .updateTable('job_record')
      .set({ accepted: 1 })
      .where(isIn(transaction, 'assignment', calls.flat()))
      .execute();
  },
);

const openJobRows = defineLookup(
  (reader, assignments) =>
    reader.query
      .selectFrom('job_record')
      .selectAll()
      .where(isIn(reader, 'assignment', assignments))
      .where('state', 'in', ['begun', 'interrupted']),
  ({ assignment }) => assignment ?? '',
);

/** Returns the job whose last attempt has this assignment id, if its outcome is still unknown. */
export const openJob = async (reader: Reader, assignment: AssignmentId): Promise<JobRecord | undefined> =>
  (await openJobRows(reader, assignment)).map(asRecord)[0];

const leftOpenRows = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('job_record')
      .innerJoin('run', 'run.id', 'job_record.run')
      .select(['host', 'job_record.run', 'assignment'])
      .where(isIn(reader, 'host', hosts))
      .where('state', '=', 'begun')
      .where('assignment', 'is not', null)
      .where('finished', 'is not', null)
      .orderBy('assignment')
      .$narrowType<{ host: NotNull; assignment: NotNull }>(),
  ({ host }) => host,
);

/** Returns the jobs that may still be running on a host even though their runs have finished. */
export const jobsLeftOpen = async (
  reader: Reader,
  host: HostName,
): Promise<readonly { readonly run: RunId; readonly assignment: AssignmentId }[]> =>
  (await leftOpenRows(reader, host)).map(({ run, assignment }) => ({ run, assignment }));

/** Deletes the job records of a removed cluster, so that a new cluster with the same name starts from scratch. */
export const forgetJobs = defineWrite(async (transaction: Transaction, site: string, use: UseName): Promise<void> => {
  const rows = await transaction.query
    .deleteFrom('job_record')
    .where(({ and }) => and({ site, use }))
    .returningAll()
    .execute();
  for (const { job, key, earlierKeys } of rows.map(asRecord))
    if (key !== null)
      await applyWrite(
        transaction,
        removedJobs.put({ name: `${site}/${use}.${job}`, keys: [key, ...earlierKeys].map(digestOf) }),
      );
});

/** The effects of a job outlast its role. Keys are hashed, because a key that names a run or a blob would keep it from being pruned. */
const removedJobs = new Records<{ readonly name: string; readonly keys: readonly string[] }>('removed-job');
const digestOf = (key: string): string => hash('sha256', key, 'base64');

/** Whether a job had this key before its role was removed. */
export const ranBeforeRemoval = async (reader: Reader, { site, use, job }: Named, key: string): Promise<boolean> =>
  (await removedJobs.get(reader, `${site}/${use}.${job}`))?.keys.includes(digestOf(key)) ?? false;
