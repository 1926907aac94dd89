import type { FollowedSite } from '@rolecall/protocol';
import { rollbacksOf } from '../../store/run-summaries.ts';
import { findRun } from '../../store/runs.ts';
import type { WorkflowDeps } from '../deps.ts';

/** Marks a site's latest commit if an operator has rolled its apply back. */
export async function withRollback({ database }: WorkflowDeps, site: FollowedSite): Promise<FollowedSite> {
  const { head } = site;
  if (head?.state !== 'applied' || head.run === undefined) return site;
  const applied = await findRun(database, head.run);
  if (applied === undefined) return site;
  const isUndone = (await rollbacksOf(database, applied.site, applied.started)).some(
    ({ intent }) => intent.run === head.run,
  );
  return isUndone ? { ...site, head: { ...head, state: 'rolled-back' } } : site;
}
