import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';

/** Linux reports CPU time in ticks of 10 ms (USER_HZ) on every architecture that Node supports. */
const TICK_MS = 10;
const PAGE_BYTES = 4096;
const PS_TIMEOUT_MS = 5_000;

/** A process's resource usage so far. */
export interface Usage {
  /**
   * CPU time of the main thread. Including the garbage collector's threads would make it depend on the number of cores.
   * Without /proc, only the sum of all threads is known.
   */
  readonly cpuMs: number;
  /** Whether the process is waiting for an event, as opposed to a CPU or a disk. */
  readonly sleeping: boolean;
  readonly residentBytes: number;
}

/** Returns undefined if the process is gone, or the system has neither /proc nor `ps`. */
export async function readUsage(pid: number | undefined): Promise<Usage | undefined> {
  const stat = await readFile(`/proc/${pid}/task/${pid}/stat`, 'utf8').catch(() => undefined);
  if (stat === undefined) return askPs(pid);
  // The fields follow the program's name, which may contain spaces. The first one is field 3 of proc_pid_stat(5).
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return {
    cpuMs: (Number(fields[11]) + Number(fields[12])) * TICK_MS,
    sleeping: fields[0] === 'S',
    residentBytes: Number(fields[21]) * PAGE_BYTES,
  };
}

/** macOS has no /proc. Linux does not use this, because containers often lack `ps`, and it counts whole seconds there. */
const askPs = (pid: number | undefined): Promise<Usage | undefined> =>
  promisify(execFile)('ps', ['-o', 'state=', '-o', 'rss=', '-o', 'time=', '-p', String(pid)], {
    timeout: PS_TIMEOUT_MS,
  }).then(
    ({ stdout }) => parsePs(stdout),
    () => undefined,
  );

/** Parses a state, a size in KiB and a time, such as `S+ 51200 1:02.50`. On macOS, `I` is a sleep of over 20 s. */
export function parsePs(line: string): Usage | undefined {
  const [, state, kib, time] = /^\s*(\S)\S*\s+(\d+)\s+([\d:.]+)\s*$/.exec(line) ?? [];
  if (time === undefined) return undefined;
  const seconds = time.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
  return {
    cpuMs: Math.round(seconds * 1000),
    sleeping: state === 'S' || state === 'I',
    residentBytes: Number(kib) * 1024,
  };
}

/**
 * Returns how much of the interval between two samples counts against a call's limit. Time spent waiting for a CPU does
 * not count. Sleeping does, so that a promise that never settles is still caught. Without samples, the whole interval
 * counts.
 */
export function chargedMs(before: Usage | undefined, after: Usage | undefined, intervalMs: number): number {
  if (after === undefined) return intervalMs;
  if (before === undefined) return 0;
  return before.sleeping && after.sleeping && after.cpuMs === before.cpuMs ? intervalMs : after.cpuMs - before.cpuMs;
}
