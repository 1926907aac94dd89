import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { runChecked } from '../host/checked.ts';
import { ownsKernel } from '../host/kernel.ts';
import { textOf } from '../host/regular-file.ts';
import { deviceOf, unescapeOctal } from '../mount/mounted.ts';

/** One line of /proc/swaps. */
export interface ActiveSwap {
  readonly path: string;
  readonly sizeKiB: number;
  readonly usedKiB: number;
  /** Null if none was given. The kernel then assigns a negative number. */
  readonly priority: number | null;
}

const TIMEOUT_MS = 600_000;

async function allSwaps(host: Host): Promise<readonly ActiveSwap[]> {
  const lines = ((await textOf(host, '/proc/swaps')) ?? '').split('\n').slice(1);
  return lines.flatMap((line) => {
    const [path = '', , size, used, priority] = line.split(/\s+/);
    const numbers = { sizeKiB: Number(size), usedKiB: Number(used) };
    return path === ''
      ? []
      : [{ path: unescapeOctal(path), ...numbers, priority: Number(priority) < 0 ? null : Number(priority) }];
  });
}

/** Returns the swaps in use at `path`, which may be `all`. Returns none if this host does not control its kernel. */
export async function activeSwaps(host: Host, path: string): Promise<readonly ActiveSwap[]> {
  const swaps = (await ownsKernel(host)) ? await allSwaps(host) : [];
  if (path === 'all' || swaps.length === 0) return swaps;
  const real = swaps.some((swap) => swap.path === path) ? path : await deviceOf(host, path);
  return swaps.filter((swap) => swap.path === real);
}

export const usedMiB = (swaps: readonly ActiveSwap[]): number =>
  Math.ceil(swaps.reduce((sum, { usedKiB }) => sum + usedKiB, 0) / 1024);

/** Throws if the swapped-out pages would not fit elsewhere, because the kernel would kill processes to make room. */
export async function requireRoomForPages(host: Host, path: string): Promise<void> {
  const leaving = await activeSwaps(host, path);
  if (usedMiB(leaving) === 0) return;
  const others = (await allSwaps(host)).filter((swap) => !leaving.some((other) => other.path === swap.path));
  const availableKiB = Number(/^MemAvailable:\s*(\d+)/m.exec((await textOf(host, '/proc/meminfo')) ?? '')?.[1] ?? 0);
  const roomMiB = Math.floor(others.reduce((sum, swap) => sum + swap.sizeKiB - swap.usedKiB, availableKiB) / 1024);
  if (usedMiB(leaving) < roomMiB) return;
  throw new ResourceError(
    'no_memory',
    `cannot turn off swap ${path}: it holds ${usedMiB(leaving)} MiB, but only ${roomMiB} MiB of memory and other swap are free.`,
    { hint: 'Free some memory or add another swap, then apply again.' },
  );
}

/** Turns off the swap at `path`, which may be `all`, if it is in use. */
export async function swapOff(host: Host, path: string): Promise<void> {
  if ((await activeSwaps(host, path)).length === 0) return;
  await requireRoomForPages(host, path);
  const argv = ['swapoff', ...(path === 'all' ? ['--all'] : ['--', path])];
  const hint = 'Its contents must fit into free memory.';
  await runChecked(host, `failed to turn off swap ${path}`, { argv, timeoutMs: TIMEOUT_MS }, hint);
}

/** Turns on a swap that Rolecall has no unit for, such as one from /etc/fstab, with the given priority if that is known. */
export async function swapOnWithoutUnit(host: Host, path: string, priority: unknown): Promise<void> {
  const [active] = await activeSwaps(host, path);
  if (active !== undefined && (priority === undefined || active.priority === priority)) return;
  await swapOff(host, path);
  const argv = ['swapon', ...(typeof priority === 'number' ? ['--priority', `${priority}`] : []), '--', path];
  await runChecked(host, `failed to turn on swap ${path}`, { argv, timeoutMs: TIMEOUT_MS });
}
