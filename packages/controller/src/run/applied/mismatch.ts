import type { Fault } from '@rolecall/protocol';
import { appliedState } from '../../store/applied/applied-state.ts';
import type { Database } from '../../store/core/database.ts';
import { MISMATCH } from '../drift/targets.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';

/**
 * Removal and rollback rely on the agent's record of what it wrote. Returns an error if that record is known to be
 * stale, because the agent would report success for anything it has forgotten.
 */
export async function mismatchFault(
  database: Database,
  { created }: Pick<RunState, 'created'>,
  { instance, host, gone, job }: InstanceState,
): Promise<Fault | undefined> {
  if (created === null || job !== null || !(gone || created.intent.is === 'undo')) return undefined;
  if ((await appliedState(database, created.site, instance))?.mismatch !== 1) return undefined;
  const [consequence, hint] = gone
    ? [`Files and services of ${instance} may remain`, `check ${host} and remove them manually`]
    : [`The rollback of ${instance} may be unreliable`, `apply the desired version with --limit ${host}`];
  return { code: 'state_mismatch', message: `${consequence}: ${MISMATCH}`, hint };
}
