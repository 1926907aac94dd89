import type { RunEventOf } from '@rolecall/protocol';
import type { Change } from '../../store/commit.ts';
import type { Database } from '../../store/database.ts';
import { LocksTaken } from '../../store/locks.ts';
import { writesBegun } from '../applied/partial-writes.ts';
import { asHolder, holderOf, locksOf } from '../schedule/locks.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunLog } from '../state/run-log.ts';
import { stageOf } from '../state/state.ts';
import { pointOfNoReturn } from './finish-run.ts';

/**
 * Says that an instance is handed out, together with taking its locks; false where somebody was faster to take them. From now on it is of this site:
 * its host may have begun to write, whatever becomes of the run.
 */
export async function assignWithLocks(
  database: Database,
  log: RunLog,
  one: InstanceState,
  event: RunEventOf<'assigned'>,
): Promise<boolean> {
  const { events, changes } = pointOfNoReturn(log.state, one, stageOf(event.assignment));
  const kept: readonly Change[] = one.step === undefined ? [] : [['keepLocks', log.run, holderOf(one)]];
  const site = log.state.created?.site ?? '';
  const converges = stageOf(event.assignment) === 'converge';
  const isChange = one.disturbs && converges;
  try {
    await log.appendTogether(
      [...events, event],
      ['claimLocks', asHolder(log.state, one), locksOf(one)],
      ...kept,
      ['noteOwner', { instance: one.instance, site, run: log.run }],
      ...(isChange ? [['noteUnproven', site, one.instance] as const] : []),
      ...(converges ? writesBegun(database, log.state, one) : []),
      ...changes,
    );
    return true;
  } catch (error) {
    if (error instanceof LocksTaken) return false;
    throw error;
  }
}
