import { setTimeout as pause } from 'node:timers/promises';
import type { TrialCluster } from './cluster.ts';
import type { FaultName } from './subject.ts';

/** Longer than the failure detectors of Sentinel, etcd and Cassandra take. */
const DURATION_MS = 20_000;

/** Starts a fault on a host, and resolves once it has ended. */
type Fault = (cluster: TrialCluster, host: string) => Promise<unknown>;

/** The service may not be running at this moment, so the exit status says nothing. */
function signal({ fleet, subject }: TrialCluster, host: string, name: 'KILL' | 'STOP' | 'CONT'): Promise<unknown> {
  return fleet.host(host).exec(subject.signal?.(name) ?? ['systemctl', 'kill', `--signal=${name}`, subject.unit]);
}

async function forAWhile(start: () => Promise<unknown>, end: () => Promise<unknown>): Promise<void> {
  await start();
  await pause(DURATION_MS);
  await end();
}

/** Boots at once: a member that is back before the others have noticed is the dangerous case. */
async function swapDisk({ fleet }: TrialCluster, host: string, swap: () => Promise<void>): Promise<void> {
  await fleet.host(host).kill();
  await swap();
  await fleet.host(host).start();
}

export const faults: Readonly<Record<FaultName, Fault>> = {
  kill: (cluster, host) => signal(cluster, host, 'KILL'),
  stall: (cluster, host) =>
    forAWhile(
      () => signal(cluster, host, 'STOP'),
      () => signal(cluster, host, 'CONT'),
    ),
  'power cut': ({ fleet }, host) => forAWhile(fleet.host(host).kill, fleet.host(host).start),
  partition: ({ fleet }, host) => forAWhile(fleet.host(host).cut, fleet.host(host).heal),
  'full disk': (cluster, host) =>
    forAWhile(
      () => cluster.disk(host).fill(),
      () => cluster.disk(host).free(),
    ),
  'blank disk': (cluster, host) => swapDisk(cluster, host, () => cluster.disk(host).blank()),
  'old disk': (cluster, host) => swapDisk(cluster, host, () => cluster.disk(host).restoreImage()),
  'returning host': async ({ fleet }, host) => {
    await fleet.host(host).start();
    await pause(DURATION_MS);
  },
};
