import type { ReportOf, RunEvent } from '@rolecall/protocol';
import { writesReported } from '../applied/partial-writes.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunLog } from '../state/run-log.ts';
import { settleJob } from './settle-job.ts';

/**
 * Ends an assignment that was never sent, with the report that its host would give for a cancellation. `following` is
 * appended in the same commit.
 */
export async function withdraw(
  log: RunLog,
  { instance, assignment }: InstanceState,
  ...following: readonly RunEvent[]
): Promise<void> {
  if (assignment === null) return;
  const counts = { ok: 0, changed: 0, removed: 0, failed: 0, skipped: 0 };
  const report: ReportOf<'finished'> = {
    report: 'finished',
    assignment,
    outcome: 'cancelled',
    counts,
    disturbed: false,
  };
  await log.appendTogether(
    [{ event: 'reported', instance, report }, ...following],
    ...writesReported(log.expectedState, report),
    ...settleJob(report),
  );
}
