import { setTimeout as pause } from 'node:timers/promises';
import type { LabHost } from '../../lab/lab.ts';
import { type Fleet, out, until } from './fleet.ts';
import type { DowntimeSamples } from './load.ts';

const KILL = ['systemctl', 'kill', '--signal=KILL', '--kill-whom=main', 'rolecall-agent'];

/** Sends SIGKILL to a host's agent, which systemd then restarts. Throws if no agent is running. */
export async function killAgent(host: LabHost): Promise<void> {
  await out(host, ...KILL);
}

/** Kills a host's agent and the controller, and restarts the controller. */
export async function killBoth({ controller, host }: Fleet, name: string): Promise<void> {
  await killAgent(host(name));
  await controller.kill();
  await controller.start();
}

/** Calls `killBoth` once `holds` returns true, waiting up to four minutes. */
export async function killBothWhen(
  fleet: Fleet,
  name: string,
  claim: string,
  holds: () => Promise<boolean>,
): Promise<void> {
  await until(claim, holds, 240_000);
  await killBoth(fleet, name);
}

/**
 * Injects a fault into each step of a three-member rollout: kills the first member's agent, kills the controller while
 * the second is down, and cuts power to the third for five seconds. Waits up to five minutes for each step.
 */
export async function injectFaultsInTurn({ controller, host }: Fleet, down: DowntimeSamples): Promise<void> {
  const turnOf = async (nth: number): Promise<LabHost> => {
    await until(`member ${nth} is taken down`, async () => down.soFar().length >= nth, 300_000);
    return host(down.soFar()[nth - 1] ?? '');
  };
  await killAgent(await turnOf(1));
  await turnOf(2);
  await controller.kill();
  await controller.start();
  await downFor(await turnOf(3), 5_000);
}

/** Kills a host or the controller, and starts it again after `ms` milliseconds. */
export async function downFor(target: { kill(): Promise<void>; start(): Promise<void> }, ms: number): Promise<void> {
  await target.kill();
  await pause(ms);
  await target.start();
}

/**
 * Waits up to ten minutes for a shell condition on a host. The loop runs on the host, many times a second, because some
 * states are brief.
 */
export async function untilShellTest(host: LabHost, condition: string): Promise<void> {
  const script = `i=0; until ${condition}; do i=$((i + 1)); [ $i -lt 12000 ] || exit 1; sleep 0.05; done`;
  const result = await host.exec(['sh', '-c', script], { timeoutMs: 900_000 });
  if (result.exitCode !== 0)
    throw new Error(`${host.name}: after ten minutes it still does not hold that ${condition}`);
}

/** The result of some work, and how often the agent was killed during it. */
export interface Survived<Result> {
  readonly result: Result;
  readonly kills: number;
}

/** Kills a host's agent at random intervals until `work` settles or the maximum number of kills is reached. */
export async function killingAgent<Result>(
  host: LabHost,
  work: Promise<Result>,
  maxKills = 20,
): Promise<Survived<Result>> {
  let isOver = false;
  const ended = work.finally(() => {
    isOver = true;
  });
  ended.catch(() => {});
  let kills = 0;
  while (kills < maxKills) {
    await pause(300 + Math.random() * 1_500);
    if (isOver) break;
    // The agent may not have restarted yet.
    if ((await host.exec(KILL)).exitCode === 0) kills++;
  }
  return { result: await ended, kills };
}
