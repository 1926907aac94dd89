import { setTimeout as pause } from 'node:timers/promises';
import type { TrialCluster } from './cluster.ts';
import { type FaultName, isSingleServer, type Scenario } from './subject.ts';

/** Longer than the failure detectors of Sentinel, etcd and Cassandra take. */
const DURATION_MS = 20_000;

type Overrides = Pick<Scenario, 'unit' | 'durationMs'>;

/** Starts a fault on a host, and resolves once it has ended. */
type Fault = (cluster: TrialCluster, host: string, overrides: Overrides) => Promise<unknown>;

/** The service may not be running at this moment, so the exit status says nothing. */
function signal(
  { fleet, subject }: TrialCluster,
  host: string,
  name: 'KILL' | 'STOP' | 'CONT',
  unit?: string,
): Promise<unknown> {
  const custom = unit === undefined ? subject.signal?.(name) : undefined;
  return fleet.host(host).exec(custom ?? ['systemctl', 'kill', `--signal=${name}`, unit ?? subject.unit]);
}

async function forAWhile(
  start: () => Promise<unknown>,
  end: () => Promise<unknown>,
  durationMs = DURATION_MS,
): Promise<void> {
  await start();
  await pause(durationMs);
  await end();
}

/** Boots at once: a member that is back before the others have noticed is the dangerous case. */
async function swapDisk(cluster: TrialCluster, host: string, swap: () => Promise<void>): Promise<void> {
  if (isSingleServer(cluster.subject)) return cluster.disk(host).bootWithout();
  await cluster.fleet.host(host).kill();
  await swap();
  await cluster.fleet.host(host).start();
}

export const faults: Readonly<Record<FaultName, Fault>> = {
  kill: (cluster, host, { unit }) => signal(cluster, host, 'KILL', unit),
  stall: (cluster, host, { unit, durationMs }) =>
    forAWhile(
      () => signal(cluster, host, 'STOP', unit),
      () => signal(cluster, host, 'CONT', unit),
      durationMs,
    ),
  'power cut': ({ fleet }, host, { durationMs }) =>
    forAWhile(fleet.host(host).kill, fleet.host(host).start, durationMs),
  partition: ({ fleet }, host, { durationMs }) => forAWhile(fleet.host(host).cut, fleet.host(host).heal, durationMs),
  'full disk': (cluster, host, { durationMs }) =>
    forAWhile(
      () => cluster.disk(host).fill(),
      () => cluster.disk(host).free(),
      durationMs,
    ),
  'blank disk': (cluster, host) => swapDisk(cluster, host, () => cluster.disk(host).blank()),
  'old disk': (cluster, host) => swapDisk(cluster, host, () => cluster.disk(host).restoreImage()),
  'returning host': async ({ fleet }, host, { durationMs = DURATION_MS }) => {
    await fleet.host(host).start();
    await pause(durationMs);
  },
};
