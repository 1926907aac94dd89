import type { FollowedSite, RunEventOf } from '@rolecall/protocol';
import { createdOf, listRuns } from '../../store/runs.ts';
import type { WorkflowDeps } from '../deps.ts';

const MAX_LATER_APPLIES = 100;

/** Marks a site's latest commit if an operator has rolled its apply back. */
export async function withRollback({ database }: WorkflowDeps, site: FollowedSite): Promise<FollowedSite> {
  const { head } = site;
  if (head?.state !== 'applied' || head.run === undefined) return site;
  const applied = await createdOf(database, head.run);
  if (applied === undefined) return site;
  for (const { run } of await listRuns(database, MAX_LATER_APPLIES, { site: applied.site, mode: 'apply' })) {
    if (run === head.run) break;
    const intent: RunEventOf<'created'>['intent'] | undefined = (await createdOf(database, run))?.intent;
    if (intent?.is === 'undo' && intent.run === head.run) return { ...site, head: { ...head, state: 'rolled-back' } };
  }
  return site;
}
