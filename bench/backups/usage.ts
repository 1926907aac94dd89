import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { out } from '../../test/fleet/harness/fleet.ts';
import { sentBytes } from '../../test/fleet/harness/sent-bytes.ts';
import type { LabHost } from '../../test/lab/lab.ts';

/** The resources that a command used on a host. Sizes are in bytes. */
export interface Usage {
  readonly seconds: number;
  /** How long the watched process ran. */
  readonly hostSeconds: number;
  /** The peak resident memory of that process and its descendants together. */
  readonly memory: number;
  readonly extraDisk: number;
  readonly sent: number;
}

const MEMORY_INTERVAL_MS = 100;
const DISK_INTERVAL_MS = 3_000;

function unlessExited<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw error;
  }
}

const readProc = (path: string): string => unlessExited(() => readFileSync(`/proc/${path}`, 'utf8')) ?? '';

function treeMemory(pid: string): number {
  const own = Number(/^VmRSS:\s+(\d+)/m.exec(readProc(`${pid}/status`))?.[1] ?? 0) * 1024;
  const children = readProc(`${pid}/task/${pid}/children`).match(/\d+/g) ?? [];
  return [...children].reduce((sum, child) => sum + treeMemory(child), own);
}

const findProcess = (namespace: string, argument: string): string | undefined =>
  readdirSync('/proc').find(
    (pid) =>
      /^\d+$/.test(pid) &&
      readProc(`${pid}/cmdline`).split('\0').includes(argument) &&
      unlessExited(() => readlinkSync(`/proc/${pid}/ns/pid`)) === namespace,
  );

/** Counts hard links once. du exits with 1 if a file disappears, but still prints the total. */
async function diskUsage(host: LabHost): Promise<number> {
  const { stdout, stderr } = await host.exec(['du', '-scB1', '/var', '/tmp', '/root', '/srv', '/mnt']);
  const total = /^(\d+)\ttotal$/m.exec(stdout)?.[1];
  if (total === undefined) throw new Error(`du failed: ${stderr}`);
  return Number(total);
}

/** Runs `work`, and watches the process on the host that has `argument` in its command line. */
export async function usageOf(host: LabHost, argument: string, work: () => Promise<unknown>): Promise<Usage> {
  const namespace = (await out(host, 'readlink', '/proc/self/ns/pid')).trim();
  const [diskBefore, sentBefore] = [await diskUsage(host), await sentBytes(host)];
  const seen: number[] = [];
  const peak = { memory: 0, extraDisk: 0 };
  let pid: string | undefined;
  let ended = 0;
  const sampleMemory = (): void => {
    pid ??= findProcess(namespace, argument);
    const memory = pid === undefined ? 0 : treeMemory(pid);
    if (memory > 0) seen.push(performance.now());
    else pid = undefined;
    peak.memory = Math.max(peak.memory, memory);
  };
  const sampleDisk = async (): Promise<void> => {
    peak.extraDisk = Math.max(peak.extraDisk, (await diskUsage(host)) - diskBefore);
  };
  const repeat = async (sample: () => unknown, intervalMs: number): Promise<void> => {
    while (ended === 0) await sleep(intervalMs).then(sample);
  };
  const started = performance.now();
  const working = work().finally(() => {
    ended = performance.now();
  });
  await Promise.all([working, repeat(sampleMemory, MEMORY_INTERVAL_MS), repeat(sampleDisk, DISK_INTERVAL_MS)]);
  if (seen.length === 0) throw new Error(`no process with the argument ${argument} ran on ${host.name}`);
  return {
    ...peak,
    seconds: (ended - started) / 1000,
    hostSeconds: (Math.max(...seen) - Math.min(...seen) + MEMORY_INTERVAL_MS) / 1000,
    sent: (await sentBytes(host)) - sentBefore,
  };
}
