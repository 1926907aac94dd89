import { MAX_WARNINGS } from '@rolecall/protocol/limit-warnings';
import { loadSite, mapWithConcurrency, type PlanDeps } from '../../plan/index.ts';
import { jobFoundDone, jobRecord } from '../../store/applied/jobs.ts';
import { commit, commitBatched } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { siteChanges } from '../prepare/site-changes.ts';
import type { RunState } from '../state/state.ts';
import { beginDeployment } from '../versions/begin.ts';
import { settleSite } from '../versions/settle.ts';
import { appliedChanges } from './applied-changes.ts';

const jobsOf = ({ instances }: RunState) => instances.values().flatMap(({ job }) => job ?? []);

/** A command with `changesNothing` appears in a plan only as a warning. */
export const hasRoutineCommands = ({ instances }: RunState): boolean =>
  instances
    .values()
    .map(({ planned }) => planned?.warnings ?? [])
    // A full list may have lost that warning.
    .some(
      (warnings) =>
        warnings.length >= MAX_WARNINGS || warnings.some(({ sentence }) => sentence.endsWith('runs on every apply')),
    );

/**
 * Whether the jobs of a plan without changes are already recorded as done. Otherwise the apply may have to wait for an
 * earlier attempt, release its locks or store its output.
 */
export async function areJobsSettled(database: Database, plan: RunState): Promise<boolean> {
  const settled = await mapWithConcurrency(jobsOf(plan), async ({ use, name, key, gives }) => {
    const record = await jobRecord(database, plan.created?.site ?? '', use, name);
    return record?.state === 'succeeded' && record.key === key && (!gives || record.output !== undefined);
  });
  return settled.every(Boolean);
}

/** Records a plan without changes as applied by `run`, so that later plans, queries and drift checks know its version. */
export async function recordUnchanged(planning: PlanDeps, run: RunState, plan: RunState): Promise<void> {
  if (plan.created === null || run.created === null) return;
  const { database } = planning.services;
  const loaded = await loadSite(planning, planning.evaluatorOf(plan.created.bundle));
  const members = plan.instances.values().filter(({ job }) => job === null);
  await commitBatched(
    database,
    ...(await beginDeployment(planning.services, run.created, members, true)),
    ...(await siteChanges(planning.services, { ...plan, created: run.created }, loaded)),
  );
  await mapWithConcurrency(members, async (member) =>
    commitBatched(database, ...(await appliedChanges(database, run, member))),
  );
  const { site, run: id } = run.created;
  const jobs = jobsOf(plan).map(({ use, name, key }) => jobFoundDone({ site, use, job: name, key, run: id }));
  await commit(database, ...jobs, settleSite(database, run, 'ok'));
}
