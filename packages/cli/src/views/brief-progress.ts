import type { Change, RunEventOf, StoredEvent } from '@rolecall/protocol';
import { effectsOf } from '@rolecall/protocol/change-effects';
import { foldOf } from '@rolecall/protocol/change-folds';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import { machineryOf } from '@rolecall/protocol/machinery';
import type { Hold } from '@rolecall/protocol/run-event';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';

/** A terminal has a status line for each host, so it prints less than a log. */
export type Medium = 'terminal' | 'log';

/**
 * Whether a result is one that the plan has folded. The plan decides for a new resource, because its own package may
 * have created the file or started the service in the meantime.
 */
function isFolded(change: Change, { node, planned }: InstanceView): boolean {
  const isInstalled = node?.installed === true;
  if (foldOf(change, isInstalled) !== undefined) return true;
  if (change.action !== 'update' || !(isInstalled || machineryOf(change) !== undefined)) return false;
  const inPlan = planned?.changes.find(({ kind, key }) => kind === change.kind && key === change.key);
  return inPlan?.action === 'create' && foldOf(inPlan, isInstalled) !== undefined;
}

const isDisruptive = (change: Change): boolean =>
  effectsOf(change).some(({ does }) => ['remove', 'stop', 'restart', 'reboot'].includes(does));

function showsReport({ report }: RunEventOf<'reported'>, view: InstanceView, medium: Medium): boolean {
  if (report.report !== 'resource') return false;
  if (report.outcome === 'failed' || report.outcome === 'unknown') return true;
  // A job's commands print their own output.
  if (view.job !== undefined || isFolded(report.change, view)) return false;
  return medium === 'log' || isDisruptive(report.change);
}

/** Whether a wait ends only with a command, or with a window. It is printed at once, because a status line would cut it off. */
export const needsOperator = ({ gate, reason }: Hold): boolean =>
  gate === 'calendar' || reason.includes(' with: controller ');

/** Whether an event is progress that a person wants to read, rather than bookkeeping. `run` includes the event. */
export function isProgress({ body }: StoredEvent, run: RunView, medium: Medium): boolean {
  const view = 'instance' in body ? run.instances.get(body.instance) : undefined;
  switch (body.event) {
    case 'reported':
      return view !== undefined && showsReport(body, view, medium);
    case 'assigned': {
      const { stage } = partsOfAssignment(body.assignment);
      if (stage === 'job') return medium === 'log' || view?.step !== undefined;
      return medium === 'log' && view?.planned?.outcome !== 'ok' && (stage === 'drain' || stage === 'converge');
    }
    case 'ended':
      return body.outcome !== 'ok';
    case 'soaking':
      return medium === 'log';
    case 'begun':
    case 'asked':
    case 'known':
    case 'held':
    case 'probed':
      return false;
    default:
      return true;
  }
}
