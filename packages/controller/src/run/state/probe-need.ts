import type { InstanceState } from './instance-state.ts';
import { patchIn } from './intent.ts';
import type { RunState } from './state.ts';

/** Something was restarted in this run, or in an earlier one whose probes did not pass. */
export const wasRestarted = ({ disturbed, reboots, unproven }: InstanceState): boolean =>
  disturbed || reboots || unproven === true;

/** A service that is stopped on purpose, or whose restart is deferred, may be unable to pass the new probe. */
const mayHoldServiceBack = ({ planned }: InstanceState): boolean =>
  planned !== null &&
  [...planned.changes.filter(({ action }) => action !== 'create'), ...planned.warnings].some(
    ({ kind }) => kind === 'service',
  );

/**
 * Decides whether an instance's own probe runs after its change. A `required` probe must pass, whereas an `advisory`
 * one runs once and can only warn.
 */
export function probeNeed(run: RunState, instance: InstanceState): 'required' | 'advisory' | 'none' {
  const { parts, result, gone, step, batch } = instance;
  if (!parts.includes('probe')) return 'none';
  if (wasRestarted(instance)) return 'required';
  if (result !== 'changed') return 'none';
  // Patching may restart anything on the host.
  if (patchIn(run) !== undefined) return 'required';
  // A cluster is checked at the end of the run. Until then, a member may lack its quorum.
  if (gone || step !== undefined || parts.includes('clusterProbe')) return 'none';
  // A change can break a service without restarting it, and a rollout must not pass that on to the next batch.
  return batch !== null && !mayHoldServiceBack(instance) ? 'required' : 'advisory';
}
