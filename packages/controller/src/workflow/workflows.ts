import { setTimeout as sleep } from 'node:timers/promises';
import { repeat } from '../repeat.ts';
import { checkDriftIfDue, resumeRepairs } from '../run/drift/watch.ts';
import { addressNotices } from '../run/notify/address-notices.ts';
import { announceCertificates } from '../run/notify/certificates.ts';
import { listHosts } from '../store/hosts/hosts.ts';
import type { BackupMonitor } from './backups/monitor.ts';
import type { WorkflowDeps } from './deps.ts';
import type { Follower } from './git/follower.ts';
import { advanceRotation } from './rotation/rotator.ts';
import { tickSchedules } from './schedules/scheduler.ts';
import { Tasks } from './tasks.ts';

const TICK_MS = 1_000;
const RECONNECT_MS = 60_000;

export interface WorkflowOptions {
  readonly follower: Follower;
  readonly backupMonitor: BackupMonitor;
  readonly driftEveryMs: number | undefined;
  /** Whether notifications have any destination. */
  readonly notifies: boolean;
  readonly now: () => number;
}

/** Right after a start, every host is offline, and work that is due would fail for no good reason. */
async function awaitReconnects({ database, hub }: WorkflowDeps, signal: AbortSignal): Promise<void> {
  const hosts = listHosts(database).filter(({ revoked }) => !revoked);
  const deadline = performance.now() + RECONNECT_MS;
  while (performance.now() < deadline && !hosts.every(({ name }) => hub.isLinked(name)))
    await sleep(TICK_MS, undefined, { signal });
}

/** Starts the background work, from the positions in the store. Returns a function that stops it. */
export function startWorkflows(
  deps: WorkflowDeps,
  { follower, backupMonitor, driftEveryMs, notifies, now }: WorkflowOptions,
): () => Promise<void> {
  const { database, outbox, log, seams } = deps;
  const loop = seams?.repeat ?? repeat;
  const onError = (err: unknown) => log.error({ err }, 'Background work failed, and will be retried');
  const tasks = new Tasks(onError, seams?.runTask);
  let hasWaited = seams?.repeat !== undefined;
  const tick = async (signal: AbortSignal): Promise<void> => {
    if (!hasWaited) await (deps.reconnected ?? awaitReconnects(deps, signal));
    hasWaited = true;
    const hosts = async () => deps.methods['hosts.list']({}, { operator: 'schedule', access: 'view', signal });
    if (notifies) tasks.start('certificates', signal, () => announceCertificates(database, hosts, outbox));
    if (driftEveryMs !== undefined)
      tasks.start('drift', signal, () => checkDriftIfDue(deps, driftEveryMs, now(), signal));
    tasks.start('repairs', signal, () => resumeRepairs(deps, signal));
    tasks.start('rotation', signal, (retry) => advanceRotation(deps, signal, retry));
    await follower.tick(tasks, signal);
    const time = now();
    backupMonitor.tick(tasks, time, signal);
    await tickSchedules(deps, tasks, time, signal);
  };
  const stops = [loop(TICK_MS, tick, onError), loop(TICK_MS / 4, () => addressNotices(database, outbox), onError)];
  return async () => {
    await Promise.all(stops.map((stop) => stop()));
    await tasks.settled();
  };
}
