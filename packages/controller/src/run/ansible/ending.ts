import type { Fault, Input, InstanceId, Outcome, RunEvent, RunEventOf } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { RunState } from '../state/state.ts';
import type { Results } from './results.ts';

/** How Ansible exited, or why the controller ended the run. */
export type Ending = Omit<Input<'ansible.finish'>, 'run'> | { readonly fault: Fault };

export const INTERRUPTED: Ending = {
  fault: { code: 'restarted', message: 'the controller was interrupted while Ansible was running' },
};

/** Ansible's own exit code after Ctrl-C, and the shell's for SIGINT and SIGTERM. */
const CANCELLED_CODES = [99, 130, 143];

/** Returns the events that end an Ansible run and each of its hosts. */
export function endingEvents(
  { instances, cancelling }: RunState,
  ending: Ending,
  results?: Pick<Results, 'changed' | 'unreachable'>,
): readonly RunEvent[] {
  const changed = results?.changed ?? new Map<InstanceId, boolean>();
  const { recap, exitCode = -1 } = 'fault' in ending ? {} : ending;
  const isCancelled = cancelling > 0 || CANCELLED_CODES.includes(exitCode);
  const [failed, unreachable] = [new Set(recap?.failed), new Set(recap?.unreachable)];
  const outcomeOf = (instance: InstanceId): Outcome => {
    const { host } = partsOfInstance(instance);
    if (isCancelled) return 'cancelled';
    if (failed.has(host)) return 'failed';
    if (unreachable.has(host) || (results?.unreachable.has(instance) && !changed.get(instance))) return 'unreachable';
    if (!changed.has(instance)) return instances.get(instance)?.phase === 'waiting' ? 'skipped' : 'unknown';
    if (recap === undefined) return 'unknown';
    return changed.get(instance) ? 'changed' : 'ok';
  };
  const all = new Set([...instances.values().map(({ instance }) => instance), ...changed.keys()]);
  const ended = [...all].map(
    (instance): RunEventOf<'ended'> => ({ event: 'ended', instance, outcome: outcomeOf(instance), fault: null }),
  );
  if (isCancelled) return [...ended, { event: 'finished', outcome: 'cancelled', fault: null }];
  return [...ended, finishedEvent(ending, new Set(ended.map(({ outcome }) => outcome)))];
}

function finishedEvent(ending: Ending, outcomes: ReadonlySet<Outcome>): RunEvent {
  if ('fault' in ending) return { event: 'finished', outcome: 'failed', fault: ending.fault };
  // A host that was contacted without a result may have been changed.
  if (ending.exitCode === 0)
    return {
      event: 'finished',
      outcome: outcomes.has('changed') || outcomes.has('unknown') ? 'changed' : 'ok',
      fault: null,
    };
  return {
    event: 'finished',
    outcome: outcomes.has('unreachable') && !outcomes.has('failed') ? 'unreachable' : 'failed',
    fault: {
      code: 'ansible_failed',
      message: `Ansible exited with code ${ending.exitCode}`,
      hint: "see Ansible's own output; it is not stored, because it may contain secrets",
    },
  };
}
