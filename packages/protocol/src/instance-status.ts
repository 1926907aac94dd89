import { partsOfInstance } from './id-parts.ts';
import type { InstanceId } from './ids.ts';
import { isOkOrChanged } from './ok-or-changed.ts';
import type { Outcome } from './outcome.ts';
import type { Hold } from './run-event.ts';
import type { InstanceView, RunView } from './run-view.ts';

/** An instance's status, as one word plus details. */
export interface InstanceStatus {
  readonly word: 'waiting' | 'away' | 'draining' | 'working' | 'probing' | Outcome;
  readonly about: string;
}

/** Returns the status of an instance in a run. All views of a run use this. */
export function instanceStatusOf(view: InstanceView, run: Pick<RunView, 'away' | 'instances'>): InstanceStatus {
  const { doing, isBegun, probe = '', outcome = 'ok' } = view;
  if (doing === 'ended') return { word: outcome, about: '' };
  if (run.away.has(view.host ?? partsOfInstance(view.instance).host)) {
    return {
      word: 'away',
      about: isBegun ? 'work in progress continues on the host' : 'waiting for the host to reconnect',
    };
  }
  switch (doing) {
    case 'waiting':
      return { word: 'waiting', about: currentReason(view, run) };
    case 'draining':
      return { word: 'draining', about: '' };
    case 'working':
      if (view.isPreparing) return { word: 'working', about: 'preparing' };
      return { word: 'working', about: view.isStaging ? 'staging' : changesLeft(view) };
    case 'probing':
      return { word: 'probing', about: probe };
  }
}

/** Agents report a resource when it is done, and not in the order of the plan. Which one is running is unknown. */
function changesLeft({ planned, done }: InstanceView): string {
  const isDone = new Set(done.map(({ change }) => `${change.kind}:${change.key}`));
  const left = planned?.changes.filter(({ action, kind, key }) => action !== 'keep' && !isDone.has(`${kind}:${key}`));
  if (left === undefined || left.length === 0) return '';
  return `${left.length} planned ${left.length === 1 ? 'change' : 'changes'} left`;
}

/** A reason is recorded only now and then. It is dropped once the instance that it starts with has moved on. */
function currentReason({ holds }: InstanceView, { instances }: Pick<RunView, 'instances'>): string {
  const isOutdated = ({ reason }: Hold): boolean => {
    const other = instances.get(reason.split(' ', 1)[0] as InstanceId);
    if (other === undefined) return false;
    if (reason.endsWith('has not started yet')) return other.doing !== 'waiting' && other.isStaging !== true;
    return isOkOrChanged(other.outcome);
  };
  return holds.find((hold) => !isOutdated(hold))?.reason ?? '';
}
