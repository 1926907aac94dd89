import type { HostName, Report, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { nodeOf, partsOfAssignment, partsOfInstance } from '@rolecall/protocol/id-parts';
import type { StoreWrite } from '../../store/core/commit.ts';
import { writesReported } from '../applied/partial-writes.ts';
import { madeChanges } from '../state/made-change.ts';
import type { RunLog } from '../state/run-log.ts';
import type { RunState } from '../state/state.ts';
import { changeMade } from '../versions/instance-changes.ts';
import { isRepeat, settleJob } from './settle-job.ts';
import { rememberStops, sideEffectNotes } from './side-effects.ts';

/** Returns the writes for a report about an assignment. `logs` has the runs that are in progress. */
export function reportWrites(
  logs: ReadonlyMap<RunId, RunLog>,
  host: HostName,
  report: Exclude<Report, { readonly report: 'command' }>,
): readonly StoreWrite[] {
  const { run, instance } = partsOfAssignment(report.assignment);
  if (partsOfInstance(instance).host !== host) {
    throw new ControllerError('wrong_host', `${host} sent a report for ${instance}, which belongs to another host`);
  }
  const log = logs.get(run);
  if (log === undefined || isRepeat(log.expectedState, report)) return settleJob(report);
  const notes = report.report === 'finished' ? sideEffectNotes(log.expectedState.instances.get(instance), report) : [];
  return [
    ...(report.report === 'accepted' ? settleJob(report) : []),
    ...(report.report === 'finished' ? rememberStops(run, host, report.sideEffects?.stopped) : []),
    ...madeChanges(log.expectedState, report),
    ...firstWrite(log.expectedState, report),
    ...writesReported(log.expectedState, report),
    log.stage([{ event: 'reported', instance: nodeOf(instance), report }, ...notes]),
  ];
}

function firstWrite({ created, instances }: RunState, report: Report): readonly StoreWrite[] {
  if (created === null || report.report !== 'resource' || report.outcome === 'ok') return [];
  const node = instances.get(nodeOf(partsOfAssignment(report.assignment).instance));
  return node?.wrote === false ? changeMade(created, node) : [];
}
