import type { Fault, HostName, InstanceId, RunEventOf } from '@rolecall/protocol';
import { disturbanceOf } from '../../plan/changes/disturbance.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isWorking } from '../state/instance-status.ts';
import { patchIn } from '../state/intent.ts';
import type { RunState } from '../state/state.ts';
import { lostJob } from './job-faults.ts';

/** How long a host may be offline before its assignments count as unreachable, in milliseconds. */
export interface OfflineTimeouts {
  /** Timeout while other hosts are still working. */
  readonly othersMs: number;
  /** Timeout once only offline hosts remain. */
  readonly lastMs: number;
}

/** How long an assignment stays valid. A host does not start it after that. */
export const VALID_MS = 600_000;
/** Hosts get longer to reconnect while others are still working. After that, they get enough time for a reboot. */
export const OFFLINE_TIMEOUTS: OfflineTimeouts = { othersMs: VALID_MS, lastMs: 60_000 };
/** Timeout for a reboot. Bare-metal servers can spend a long time testing memory. */
const REBOOT_MS = 1_800_000;

/** Returns when a host went offline, or undefined if it is connected. */
export type OfflineSince = (host: HostName) => number | undefined;

/** Returns the run's current timeout for offline hosts, in milliseconds. */
export function offlineTimeoutOf(
  run: RunState,
  awaySince: OfflineSince,
  { othersMs, lastMs }: OfflineTimeouts,
): number {
  // Ignore waiting instances: everything that could start has already been assigned.
  const open = run.instances.values().filter(({ phase }) => phase !== 'ended' && phase !== 'waiting');
  if (patchIn(run) !== undefined || open.some(reboots)) return Math.max(othersMs, REBOOT_MS);
  return open.some((node) => awaySince(node.host) === undefined || mayLockOut(node)) ? othersMs : lastMs;
}

/** A host that locks itself out needs a minute to undo the change, and only then can report it. */
const mayLockOut = ({ planned }: InstanceState): boolean =>
  planned?.changes.some((change) => disturbanceOf(change) === 'may cut off') === true;

/** Whether the plan reboots the host, which would explain why it is offline. */
const reboots = ({ planned, reboots: mayReboot }: InstanceState): boolean =>
  (mayReboot && planned?.outcome !== 'unreachable') || planned?.changes.some(({ kind }) => kind === 'reboot') === true;

/**
 * Returns the active instances whose hosts have been offline for too long. `now` and `awaySince` must use the same
 * clock, in milliseconds.
 */
export function timedOutInstances(
  run: RunState,
  awaySince: OfflineSince,
  now: number,
  timeouts: OfflineTimeouts = OFFLINE_TIMEOUTS,
): readonly InstanceId[] {
  const timeoutMs = offlineTimeoutOf(run, awaySince, timeouts);
  return run.instances
    .values()
    .filter((node) => isWorking(node) || node.phase === 'proving' || node.phase === 'asking')
    .filter(({ host }) => now - (awaySince(host) ?? now) > timeoutMs)
    .map(({ instance }) => instance);
}

/** Returns the `ended` event for an instance whose host stayed offline for too long. */
export function offlineTimeoutEvent(node: InstanceState): RunEventOf<'ended'> {
  const { instance, begun, assignment, accepted } = node;
  if (begun) return { event: 'ended', instance, outcome: 'unknown', fault: lostJob(node) };
  if (assignment !== null && !accepted)
    return unreachable(node, 'the work may have reached the host, and may still run there');
  return unreachable(node, 'work that has already started continues on the host');
}

/** Like `offlineTimeoutEvent`, if the host was never sent its current assignment. */
export const neverSentEvent = (node: InstanceState): RunEventOf<'ended'> =>
  unreachable(node, `the ${node.attempts > 1 ? 'remaining ' : ''}work was never sent, and will not run`);

function unreachable({ instance, host }: InstanceState, consequence: string): RunEventOf<'ended'> {
  const fault: Fault = {
    code: 'unreachable',
    message: `${host} is offline and did not reconnect in time`,
    hint: `${consequence}; apply again when the host reconnects`,
  };
  return { event: 'ended', instance, outcome: 'unreachable', fault };
}
