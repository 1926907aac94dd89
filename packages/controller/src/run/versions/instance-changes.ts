import type { InstanceId, RunEventOf, RunId } from '@rolecall/protocol';
import type { StoreWrite } from '../../store/core/commit.ts';
import type { Reader } from '../../store/core/reader.ts';
import { findDeployment, markChanged, markRedone, markUndone } from '../../store/versions/deployments.ts';
import type { InstanceState } from '../state/instance-state.ts';

/**
 * Records that a run has written to an instance. An apply of the catalog that it already had only repairs drift, so
 * it does not keep earlier runs from being rolled back.
 */
export function changeMade(
  { run, intent, restarts = [] }: RunEventOf<'created'>,
  { instance, use, job, applied, becomes }: InstanceState,
): readonly StoreWrite[] {
  const isRepair = intent.is === 'converge' && applied !== null && applied === becomes && !restarts.includes(use);
  return job !== null || isRepair || intent.is === 'undo' || intent.is === 'patch' ? [] : [markChanged(run, instance)];
}

/** Records that a run was rolled back on an instance. Rolling back a rollback brings the original change back. */
export async function changeUndone(
  reader: Reader,
  run: RunId,
  instance: InstanceId,
  isRedo = false,
): Promise<StoreWrite> {
  const original = (await findDeployment(reader, run))?.undoes;
  if (original != null) return changeUndone(reader, original, instance, !isRedo);
  return isRedo ? markRedone(run, instance) : markUndone(run, instance);
}
