import type { StepNode } from '@rolecall/protocol';
import { BACKUP_STEP } from '@rolecall/protocol/backups/record';
import { forgetCluster } from '../../store/applied/cluster-records.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import { isUnsettled } from '../schedule/locks.ts';
import { founderChanges } from '../state/founder-changes.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isUnstaged } from '../state/instance-status.ts';
import { recipeIn } from '../state/intent.ts';
import type { RunState } from '../state/state.ts';

/** Whether a step changes members, as opposed to querying them or running a command on them. */
const changesMembers = ({ does, noReturn }: StepNode): boolean =>
  does === 'apply' || does === 'remove' || noReturn !== null;

const takesBackup = ({ step, job }: InstanceState): boolean =>
  step?.keeps != null || job?.name.startsWith(`upgrade-${BACKUP_STEP}`) === true;

const hasBegun = (node: InstanceState): boolean =>
  node.step?.always === false && node.attempts > (node.staged || isUnstaged(node) ? 1 : 0);

/**
 * Whether a failed recipe may have left its cluster half-changed, in which case it keeps its locks until it is resumed.
 */
export function leavesWorkOpen(run: RunState): boolean {
  const request = recipeIn(run);
  if (request === undefined || request.recipe === 'backup') return false;
  // A runbook starts afresh, because its `finally` steps may have undone the steps that succeeded.
  if (request.recipe === 'runbook') return false;
  if (request.former !== 'none') return true;
  const nodes = run.instances.values();
  // Before its point of no return, a restore only fetches and verifies the backup.
  // An upgrade that takes a backup starts afresh, too, because resuming would rely on an outdated one.
  const isRepeatable = request.recipe === 'restore' || (request.recipe === 'upgrade' && nodes.some(takesBackup));
  const prepares = isRepeatable && nodes.some(({ step }) => step?.noReturn != null);
  return nodes
    .filter(hasBegun)
    .some((node) => !prepares || isUnsettled(node) || (node.step !== undefined && changesMembers(node.step)));
}

/**
 * A restore bootstraps its cluster again. The old record is replaced only when the first member is changed. Until then
 * the restore may fail, and the record must still stop an apply from bootstrapping an empty cluster.
 */
export function refoundingChanges(run: RunState, step: StepNode): readonly StoreWrite[] {
  const request = recipeIn(run);
  if (run.created === null || request?.recipe !== 'restore' || request.former === 'passed') return [];
  if (step.always || !changesMembers(step)) return [];
  if (run.instances.values().some((node) => hasBegun(node) && node.step !== undefined && changesMembers(node.step)))
    return [];
  const { site } = run.created;
  const decisions = run.decided.filter(({ use }) => use === request.use);
  return [forgetCluster(site, request.use), ...founderChanges(site, decisions)];
}
