import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { serviceActionOf } from '@rolecall/protocol/service-change';
import { disturbanceOf } from '../../plan/index.ts';
import type { InstanceState } from './instance-state.ts';
import { wasTouched } from './instance-status.ts';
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

function onlyReloads({ planned }: InstanceState): boolean {
  const disturbing = planned?.changes.filter((change) => disturbanceOf(change) !== undefined) ?? [];
  return (
    disturbing.length > 0 &&
    disturbing.every((change) => change.kind === 'service' && serviceActionOf(change) === 'reload') &&
    planned?.warnings.some(({ code }) => code === 'reload_restarts') !== true
  );
}

/** A job or a command may restart anything without announcing it. */
const mayHaveRestarted = (node: InstanceState): boolean =>
  node.unproven === true || node.begun || ((wasRestarted(node) || wasTouched(node)) && !onlyReloads(node));

/** Whether an instance may be waiting for a start: its own, one on its host, or that of a direct or indirect dependency. */
export function mayBeStarting(run: RunState, instance: InstanceState): boolean {
  if (patchIn(run) !== undefined || instance.step !== undefined) return true;
  if (run.instances.onHost(instance.host).some(mayHaveRestarted)) return true;
  const ownJobs = run.instances.ofWhole(instance.use).filter(({ job }) => job !== null);
  const uses = new Set(instance.after.map((id) => partsOfInstance(id).use));
  // Iterating a Set also visits entries that are added during the loop.
  for (const use of uses) {
    const nodes = run.instances.ofWhole(use);
    if (nodes.some(mayHaveRestarted)) return true;
    for (const id of nodes.flatMap(({ after }) => after)) uses.add(partsOfInstance(id).use);
  }
  return ownJobs.some(mayHaveRestarted);
}
