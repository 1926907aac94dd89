import type { JobDocument, RunEventOf, UseName } from '@rolecall/protocol';
import type { JobRecord } from '../../store/applied/jobs.ts';
import type { Database } from '../../store/core/database.ts';
import { findDeployment } from '../../store/versions/deployments.ts';
import { desiredOf, findVersion } from '../../store/versions/site-versions.ts';
import { versionsPresent } from '../../store/versions/versions-present.ts';
import type { PlanDeps } from '../deps.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import { recordOfJob } from './jobs.ts';

type Origin = Partial<Pick<RunEventOf<'created'>, 'run' | 'returnsTo' | 'cause'>>;

/** `warning` completes a sentence about the job. */
export type KeptJob = JobDocument & { readonly warning?: string };

function keepingKey(job: JobDocument, record: JobRecord | undefined): KeptJob {
  const key = record?.state === 'succeeded' ? record.key : record?.earlierKeys[0];
  if (key == null || key === job.key) return job;
  const warning = `last succeeded with the key ${key}, and does not run again with ${job.key}`;
  return { ...job, key, done: null, warning };
}

const lastSuccessOf = (database: Database, record: JobRecord | undefined) =>
  findDeployment(database, record?.state === 'succeeded' ? record.run : record?.earlierRun);

/** Whether a job last succeeded in a version that a rollback has since replaced or gone back past. */
async function ranInRolledBackVersion(
  database: Database,
  record: JobRecord | undefined,
  { run }: Origin,
): Promise<boolean> {
  const deployment = await lastSuccessOf(database, record);
  if (deployment?.version == null) return false;
  const { site, version } = deployment;
  // An apply that has started must come to the same result as its plan.
  const desired = (await findDeployment(database, run))?.desiredBefore ?? (await desiredOf(database, site));
  if (desired.action === 'rollback' && version > (desired.version ?? version)) return true;
  return (
    (await findVersion(database, site, version))?.rolledBack === 1 &&
    !(await versionsPresent(database, site)).has(version)
  );
}

async function adjustJob(
  database: Database,
  job: JobDocument,
  record: JobRecord | undefined,
  origin: Origin,
): Promise<KeptJob> {
  if (job.form !== 'job' || job.key === null) return job;
  const { returnsTo, cause } = origin;
  const isNewKey = !record?.earlierKeys.includes(job.key);
  if (returnsTo === undefined) {
    if (cause === 'commit' && isNewKey) return job;
    return (await ranInRolledBackVersion(database, record, origin)) ? keepingKey(job, record) : job;
  }
  if (record === undefined) {
    const warning = `has no record, as after a destroy, so it is due with the key ${job.key} on whatever data later versions have left`;
    return { ...job, warning };
  }
  // The version's apply may have failed before it got to the job.
  const isOutstanding = isNewKey && ((await lastSuccessOf(database, record))?.version ?? returnsTo) < returnsTo;
  return isOutstanding ? job : keepingKey(job, record);
}

/**
 * Returns plan dependencies for a run that may apply a version from before a rollback. An old migration must not run on newer
 * data, so its job gets the key of its last success. It then counts as done, and its output stays available.
 */
export function withKeptJobs(deps: PlanDeps, origin: Origin): PlanDeps {
  if (origin.returnsTo === undefined && origin.cause === undefined) return deps;
  const { database } = deps.services;
  const keep = (evaluator: Evaluator): Evaluator => ({
    bundle: evaluator.bundle,
    close: () => evaluator.close(),
    async ask(call) {
      const answer = await evaluator.ask(call);
      const { call: name, use } = call as { readonly call: string; readonly use?: UseName };
      if (name !== 'jobs' || use === undefined) return answer;
      const site = await evaluator.ask({ call: 'site' });
      const kept = (answer as readonly JobDocument[]).map(async (job) =>
        adjustJob(database, job, await recordOfJob(database, site, use, job.job), origin),
      );
      return (await Promise.all(kept)) as never;
    },
  });
  return { ...deps, cause: origin.cause, evaluatorOf: (bundle) => keep(deps.evaluatorOf(bundle)) };
}
