import { existsSync } from 'node:fs';
import { messageOf } from '../../error.ts';
import { openBoot } from '../../host/boot.ts';
import type { Activity, RunningContainer } from '../../state/activity.ts';
import { lostByDocker, lostByPodman, readContainers } from './containers.ts';
import { findLostOneshots, readOneshots } from './oneshots.ts';
import { type ClosedPort, findClosedPorts, readPorts } from './ports.ts';
import { type Run, runnerUntil } from './sampling.ts';
import { findLostServices, type LostService, readServices } from './services.ts';

/** The services, ports and containers that have neither stayed up nor ended normally. */
export interface Losses {
  readonly services: readonly LostService[];
  readonly ports: readonly ClosedPort[];
  readonly containers: readonly RunningContainer[];
  readonly unchecked: readonly string[];
}

/** Samples the host's services, ports and containers. Whatever cannot be read is listed in `unchecked`. */
export interface ActivityReader {
  read(): Promise<Activity>;
  lostSince(before: Activity): Promise<Losses | 'rebooted'>;
}

const TIMEOUT_MS = 20_000;

async function attempt<T>(
  subject: string,
  unchecked: string[],
  list: (run: Run) => Promise<readonly T[]> | readonly T[],
): Promise<readonly T[]> {
  try {
    return await list(runnerUntil(performance.now() + TIMEOUT_MS));
  } catch (error) {
    unchecked.push(`${subject}: ${messageOf(error)}`.slice(0, 400));
    return [];
  }
}

async function read(): Promise<Activity> {
  const at = Date.now();
  const unchecked: string[] = [];
  const services = await attempt('services, their ports and their containers', unchecked, readServices);
  const oneshots = await attempt('oneshot units', unchecked, readOneshots);
  const ports = await attempt('ports', unchecked, () => readPorts(services));
  const containers = await attempt('containers', unchecked, (run) => readContainers(run, services));
  return { boot: openBoot().id, at, services, oneshots, ports, containers, unchecked };
}

async function lostSince(before: Activity): Promise<Losses | 'rebooted'> {
  if (openBoot().id !== before.boot) return 'rebooted';
  const unchecked = [...before.unchecked];
  return {
    services: [
      ...(await attempt('services', unchecked, (run) => findLostServices(run, before))),
      ...(await attempt('oneshot units', unchecked, (run) => findLostOneshots(run, before.oneshots))),
    ],
    ports: await attempt('ports', unchecked, () => findClosedPorts(before)),
    containers: [
      ...(await attempt('containers', unchecked, (run) => lostByDocker(run, before))),
      ...(await attempt('containers', unchecked, (run) => lostByPodman(run, before))),
    ],
    unchecked,
  };
}

/** Returns undefined without root or systemd. Such an agent can neither run commands nor manage services. */
export const openActivity = (): ActivityReader | undefined =>
  process.getuid?.() === 0 && existsSync('/run/systemd/system') ? { read, lostSince } : undefined;
