import type { Verdict } from '@rolecall/protocol/run-result';
import type { RunView } from '@rolecall/protocol/run-view';

/** CLI exit codes. With `--detailed-exitcode`, 2 is added if anything changed or would change. */
export const EXIT = {
  success: 0,
  /** A usage error, an invalid site, or an internal error. */
  refused: 1,
  changed: 2,
  hostFailed: 4,
  hostUnreachable: 8,
  /** Interrupted with Ctrl-C. The run continues on the controller. */
  interrupted: 130,
} as const;

export const exitCode = ({ changed, failed, unreachable }: Verdict): number =>
  (changed ? EXIT.changed : 0) + (failed ? EXIT.hostFailed : 0) + (unreachable ? EXIT.hostUnreachable : 0);

/** Returns the exit code for the stored result of a run or a plan. */
export function exitCodeOf({ created, instances, finished }: RunView, detailed: boolean): number {
  if (finished === undefined) return EXIT.interrupted;
  const isPlan = created?.mode === 'plan';
  const outcomes = new Set([...instances.values()].map((view) => (isPlan ? view.planned : view)?.outcome)).add(
    finished.outcome,
  );
  // An incomplete plan has an error, although it can be applied.
  const failed = outcomes.has('failed') || (isPlan && finished.fault !== null);
  const unreachable = outcomes.has('unreachable');
  if (finished.outcome === 'cancelled' && !failed && !unreachable) return EXIT.interrupted;
  return exitCode({ failed, unreachable, changed: detailed && (outcomes.has('changed') || outcomes.has('removed')) });
}
