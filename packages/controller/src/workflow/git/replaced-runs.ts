import { usesAtGate } from '../../run/rollout/progress.ts';
import { isFromCommit } from '../../run/state/intent.ts';
import type { RunState } from '../../run/state/state.ts';
import { followedSites } from '../../store/records.ts';
import { createdOf } from '../../store/runs/runs.ts';
import type { WorkflowDeps } from '../deps.ts';
import { openApplies } from '../runs.ts';

/** Whether a run has changed nothing yet, or could only continue after a manual gate or with an offline host. */
function isWaiting({ hub }: WorkflowDeps, run: RunState): boolean {
  const nodes = run.instances.values();
  const open = nodes.filter(({ phase }) => phase !== 'ended');
  if (run.cancelling > 0 || open.some(({ phase, host }) => phase !== 'waiting' && hub.isLinked(host))) return false;
  if (!nodes.some(({ wrote, begun }) => wrote || begun)) return true;
  return run.pausedBy === null && (usesAtGate(run).length > 0 || open.some(({ host }) => !hub.isLinked(host)));
}

/** Cancels the waiting runs of commits that a newer commit has replaced, or whose branch is no longer followed. */
export async function cancelReplacedRuns(deps: WorkflowDeps, signal: AbortSignal): Promise<void> {
  const { database, methods } = deps;
  for (const { run, operator } of await openApplies(deps)) {
    const created = await createdOf(database, run);
    if (created === undefined || !isFromCommit(created)) continue;
    const followed = await followedSites.list(database);
    if (created.cause === undefined && !followed.some((site) => site.operator === operator)) continue;
    if (followed.some(({ head }) => head?.plan === created.plan || head?.built?.run === run)) continue;
    if (isWaiting(deps, await deps.stateOf(run)))
      await methods['runs.cancel']({ run }, { operator, access: 'operate', signal });
  }
}
