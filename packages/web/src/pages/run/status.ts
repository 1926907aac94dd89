import type { Change, InstanceId, Wait } from '@rolecall/protocol';
import { foldOf } from '@rolecall/protocol/change-folds';
import { readable } from '@rolecall/protocol/diagnostic';
import { partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { instanceStatusOf } from '@rolecall/protocol/instance-status';
import { printable } from '@rolecall/protocol/printable';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';

/** The reasons that each instance is waiting, as reported by the controller's gates. */
export type Waits = ReadonlyMap<InstanceId, readonly Wait[]>;

/** Display status of an instance: a label and details. */
export interface InstanceDisplayStatus {
  readonly word: string;
  readonly about: string;
}

/**
 * Returns the reason that an instance is waiting. Prefers the controller's answer. For past moments that omits locks
 * held by other runs, so those come from the events; other recorded reasons may be stale.
 */
export function reasonOf({ instance, holds }: InstanceView, waits: Waits): string {
  const known = waits.get(instance);
  const recorded = known === undefined ? holds[0] : holds.find(({ gate }) => gate === 'lock');
  return printable((known?.[0] ?? recorded)?.reason ?? '');
}

/** Returns an instance's display status. For a plan, this is the planned outcome. */
export function instanceStatusIn(run: RunView, view: InstanceView, waits: Waits): InstanceDisplayStatus {
  if (run.created?.mode === 'plan') return plannedStatus(run, view);
  const { word, about } = instanceStatusOf(view, run);
  if (view.doing === 'ended') {
    const changes = view.done
      .filter(({ change, outcome }) => change.kind !== 'task' || outcome === 'changed')
      .map(({ change }) => change);
    return { word, about: printable(view.fault?.message ?? resourcesIn(changes)) };
  }
  return { word, about: word === 'waiting' ? reasonOf(view, waits) : printable(readable(about)) };
}

function plannedStatus({ finished }: RunView, { planned }: InstanceView): InstanceDisplayStatus {
  if (planned === undefined) return { word: finished === undefined ? 'planning' : 'unknown', about: '' };
  const about = printable(planned.fault?.message ?? '');
  if (planned.outcome === 'changed') return { word: 'would change', about: resourcesIn(planned.changes) };
  return { word: planned.outcome === 'skipped' ? 'known later' : planned.outcome, about };
}

const MAX_NAMED = 3;

/** Summarises changed resources, e.g. `file /etc/motd, service redis and 2 more`. Machinery is only counted. */
function resourcesIn(changes: readonly Change[]): string {
  const named: string[] = [];
  // Stop early, because this runs for every instance on every redraw.
  for (const change of changes) {
    if (named.length === MAX_NAMED) break;
    if (foldOf(change, false) === undefined) named.push(`${change.kind} ${change.key}`);
  }
  if (named.length === 0) return changes.length === 0 ? '' : "Rolecall's helper programs";
  const more = changes.length - named.length;
  return printable(`${named.join(', ')}${more > 0 ? ` and ${more} more` : ''}`);
}

/** Formats a count with its noun: `1 resource`, `3 resources`. */
export const countOf = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Returns the display name of an instance, including its host. */
export const nameOf = ({ instance, job, host }: InstanceView): string =>
  job === undefined ? instance : `${titleOf(instance)} on ${host}`;

/** Returns the label of an instance within its use's box in the graph. */
export const memberOf = ({ instance, job }: InstanceView): string =>
  job === undefined ? partsOfInstance(instance).host : `${job.form} ${job.name}`;
