import type { Fault } from './outcome.ts';
import type { InstanceView, RunView } from './run-view.ts';

/** Reports the successful instances of a finished run as failed if they match `isAffected`. */
export function failInstances(run: RunView, fault: Fault, isAffected: (view: InstanceView) => boolean): RunView {
  const affected = [...run.instances.values()].filter(
    (view) => view.job === undefined && (view.outcome === 'ok' || view.outcome === 'changed') && isAffected(view),
  );
  if (affected.length === 0 || run.finished === undefined) return run;
  const instances = new Map(run.instances);
  for (const view of affected) instances.set(view.instance, { ...view, outcome: 'failed', fault });
  const outcome = run.finished.outcome === 'cancelled' ? 'cancelled' : 'failed';
  return { ...run, instances, finished: { ...run.finished, outcome } };
}
