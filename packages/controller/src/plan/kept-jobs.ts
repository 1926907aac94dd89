import type { JobDocument, RunEventOf, UseName } from '@rolecall/protocol';
import type { Database } from '../store/database.ts';
import { findDeployment } from '../store/deployments.ts';
import type { JobRecord } from '../store/jobs.ts';
import { desiredOf, findVersion } from '../store/site-versions.ts';
import type { PlanDeps } from './deps.ts';
import type { Evaluator } from './evaluator/evaluator.ts';
import { recordOfJob } from './jobs.ts';
import type { Prepared } from './prepared.ts';

/** `declaredKey` is set if the key was replaced. */
type KeptJob = JobDocument & { readonly declaredKey?: string };

function keepingKey(job: JobDocument, record: JobRecord | undefined): KeptJob {
  const key = record?.state === 'succeeded' ? record.key : record?.earlierKeys[0];
  if (job.form !== 'job' || job.key === null || key == null || key === job.key) return job;
  return { ...job, key, done: null, declaredKey: job.key };
}

/** Whether a job last succeeded in a version that a rollback has since replaced or gone back past. */
async function ranInRolledBackVersion(database: Database, record: JobRecord | undefined): Promise<boolean> {
  const deployment = await findDeployment(database, record?.state === 'succeeded' ? record.run : record?.earlierRun);
  if (deployment?.version == null) return false;
  const { site, version } = deployment;
  const desired = await desiredOf(database, site);
  const wasPassed = desired.action === 'rollback' && version > (desired.version ?? version);
  return wasPassed || (await findVersion(database, site, version))?.rolledBack === 1;
}

/**
 * Returns plan dependencies for a run that may apply a version from before a rollback. An old migration must not run on newer
 * data, so its job gets the key of its last success. It then counts as done, and its output stays available.
 */
export function withKeptJobs(
  deps: PlanDeps,
  { returnsTo, cause }: Pick<RunEventOf<'created'>, 'returnsTo' | 'cause'>,
): PlanDeps {
  if (returnsTo === undefined && (cause === undefined || cause === 'commit')) return deps;
  const { database } = deps.services;
  const keep = (evaluator: Evaluator): Evaluator => ({
    bundle: evaluator.bundle,
    close: () => evaluator.close(),
    async ask(call) {
      const answer = await evaluator.ask(call);
      const { call: name, use } = call as { readonly call: string; readonly use?: UseName };
      if (name !== 'jobs' || use === undefined) return answer;
      const site = await evaluator.ask({ call: 'site' });
      const kept = (answer as readonly JobDocument[]).map(async (job) => {
        const record = await recordOfJob(database, site, use, job.job);
        return returnsTo !== undefined || (await ranInRolledBackVersion(database, record))
          ? keepingKey(job, record)
          : job;
      });
      return (await Promise.all(kept)) as never;
    },
  });
  return { ...deps, evaluatorOf: (bundle) => keep(deps.evaluatorOf(bundle)) };
}

export const keptJobNotes = ({ uses }: Prepared): readonly RunEventOf<'noted'>[] =>
  [...(uses?.values() ?? [])].flatMap(({ use, jobs }) =>
    jobs.flatMap(({ job, key, declaredKey }: KeptJob) => {
      if (declaredKey === undefined) return [];
      const note =
        `warning: the job ${use}.${job} last succeeded with the key ${key}, and does not run again with ${declaredKey}. ` +
        'Check that this version works with its effects';
      return [{ event: 'noted' as const, about: use, note }];
    }),
  );
