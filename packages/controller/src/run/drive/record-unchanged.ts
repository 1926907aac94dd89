import { loadSite, mapWithConcurrency, type PlanDeps } from '../../plan/index.ts';
import { commit, commitBatched } from '../../store/commit.ts';
import { siteChanges } from '../prepare/site-changes.ts';
import type { RunState } from '../state/state.ts';
import { beginDeployment } from '../versions/begin.ts';
import { settleSite } from '../versions/settle.ts';
import { appliedChanges } from './applied-changes.ts';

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
  await commit(database, settleSite(database, run, 'ok'));
}
