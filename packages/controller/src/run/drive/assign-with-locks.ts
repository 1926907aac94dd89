import type { RunEventOf } from '@rolecall/protocol';
import { recordUnproven } from '../../store/applied/applied.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import { recordInstanceOwner } from '../../store/instances/instance-owners.ts';
import { claimLocks, keepLocks, LocksTaken } from '../../store/runs/locks.ts';
import { writesBegun } from '../applied/partial-writes.ts';
import { asHolder, holderOf, locksOf } from '../schedule/locks.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunLog } from '../state/run-log.ts';
import { stageOf } from '../state/state.ts';
import { pointOfNoReturn } from './finish-run.ts';
import { drainNotes } from './preparation-notes.ts';

/**
 * Records an assignment and takes its locks atomically. Returns false if another run took the locks first. The site
 * owns the instance from here on, because its host may start writing regardless of how the run ends.
 */
export async function assignWithLocks(
  log: RunLog,
  node: InstanceState,
  event: RunEventOf<'assigned'>,
): Promise<boolean> {
  const { events, changes } = pointOfNoReturn(log.state, node, stageOf(event.assignment));
  const kept: readonly StoreWrite[] = node.step === undefined ? [] : [keepLocks(log.run, holderOf(node))];
  const site = log.state.created?.site ?? '';
  const converges = stageOf(event.assignment) === 'converge';
  const isChange = node.disturbs && converges;
  try {
    await log.appendTogether(
      [...events, ...(stageOf(event.assignment) === 'drain' ? drainNotes(node) : []), event],
      claimLocks(asHolder(log.state, node), locksOf(node)),
      ...kept,
      recordInstanceOwner({ instance: node.instance, site, run: log.run }),
      ...(isChange ? [recordUnproven(site, node.instance)] : []),
      ...(converges ? writesBegun(log.state, node) : []),
      ...changes,
    );
    return true;
  } catch (error) {
    if (error instanceof LocksTaken) return false;
    throw error;
  }
}
