import type { Report, ReportOf } from '@rolecall/protocol';
import { nodeOf, partsOfAssignment } from '@rolecall/protocol/id-parts';
import { recordAppliedChange } from '../../store/changes/changes.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import type { RunState } from './state.ts';

/** Outcomes that leave a resource unchanged. */
const UNTOUCHED: ReadonlySet<string> = new Set(['skipped', 'cancelled', 'unreachable']);

/** Returns the change-history entry to store with a report. */
export function madeChanges(run: RunState, report: Report): readonly StoreWrite[] {
  if (report.report !== 'resource' || run.created === null) return [];
  const { change, outcome, durationMs, fault, assignment } = report;
  if (UNTOUCHED.has(outcome) || change.action === 'keep') return [];
  const { instance } = partsOfAssignment(assignment);
  const made = { run: run.created.run, instance, change, outcome, durationMs, fault };
  return [recordAppliedChange({ ...made, corrects: isCorrection(run, report) })];
}

/**
 * Whether a change corrects drift, meaning that the host already had the same catalog. Commands never count, because an
 * unguarded one runs in every apply.
 */
function isCorrection({ created, instances }: RunState, { assignment, change }: ReportOf<'resource'>): boolean {
  const node = instances.get(nodeOf(partsOfAssignment(assignment).instance));
  if (node === undefined || node.applied === null || node.gone || change.action === 'run') return false;
  // A deferred restart stems from a site change, no matter when it is performed.
  const isPendingRestart =
    created?.restarts?.includes(node.use) && change.differences.every(({ property }) => property === 'owed');
  return created?.intent.is === 'converge' && !isPendingRestart && node.applied === node.catalog;
}
