import { jobId, type Report, type ReportOf } from '@rolecall/protocol';
import { nodeOf, partsOfAssignment } from '@rolecall/protocol/id-parts';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import { type JobRecord, type JobState, jobAccepted, openJob, recordJobEnd } from '../../store/applied/jobs.ts';
import { decideWrites, type StoreWrite } from '../../store/core/commit.ts';
import { dropKept } from '../../store/runs/locks.ts';
import { isCutOff, isUntouched, type RunState } from '../state/state.ts';

/**
 * Returns the writes that update a job's record from a host's report. They apply even if the run has ended, because the
 * report shows whether the job took effect.
 */
export function settleJob(report: Exclude<Report, { readonly report: 'command' }>): readonly StoreWrite[] {
  if (partsOfAssignment(report.assignment).stage !== 'job') return [];
  if (report.report === 'accepted') return [jobAccepted(report.assignment)];
  if (report.report !== 'finished') return [];
  return [decideWrites(async (reader) => endOfJob(await openJob(reader, report.assignment), report))];
}

function endOfJob(record: JobRecord | undefined, report: ReportOf<'finished'>): readonly StoreWrite[] {
  if (record === undefined) return [];
  const state = stateAfter(record, report);
  const freed: readonly StoreWrite[] =
    state === 'interrupted' ? [] : [dropKept(record.site, jobId(record.use, record.job))];
  const printed = state === 'succeeded' ? (report.output ?? '') : undefined;
  return [recordJobEnd(record, state, printed), ...freed];
}

function stateAfter({ accepted, state }: JobRecord, report: ReportOf<'finished'>): JobState {
  const { outcome, fault } = report;
  if (isOkOrChanged(outcome)) return 'succeeded';
  // A host that has forgotten an assignment it accepted has lost its journal.
  if (fault?.code === 'too_late') return accepted || state === 'interrupted' ? 'interrupted' : 'failed';
  if (outcome === 'cancelled') return isUntouched(report) ? 'failed' : 'interrupted';
  return isCutOff(fault) ? 'interrupted' : 'failed';
}

/** Whether a report is a duplicate. A host resends a report if it missed the acknowledgement. */
export function isRepeat(state: RunState, report: Exclude<Report, { readonly report: 'command' }>): boolean {
  if (state.finished !== null) return true;
  const { instance } = partsOfAssignment(report.assignment);
  return state.instances.get(nodeOf(instance))?.assignment !== report.assignment;
}
