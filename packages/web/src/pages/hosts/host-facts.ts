import type { HostWithValues, Json } from '@rolecall/protocol';
import { isUnknown } from '@rolecall/protocol/fact-text';

/** The facts behind the CPU, memory and disk columns. */
export const HARDWARE_PATHS: readonly string[] = ['cpu.count', 'mem.total', 'disks.name', 'disks.size'];

const UNKNOWN = { unknown: 'the host did not report this fact' };

/** Returns a selected fact: null if the host has none, and `{ unknown }` in place of whatever it did not report. */
export function factOf({ values, incomplete }: HostWithValues, path: string): Json {
  const value = values[path] ?? null;
  // Hardware cannot be absent.
  return incomplete?.includes(path) || HARDWARE_PATHS.includes(path) ? markUnknown(value) : value;
}

const markUnknown = (value: Json): Json => (Array.isArray(value) ? value.map(markUnknown) : (value ?? UNKNOWN));

/** Devices that are built on other disks, whose space would count twice. */
const STACKED = /^(md|drbd|bcache|zd)[\d_]/;

/** Returns the total size of a host's disks in bytes, or null if it has none. */
export function diskTotalOf(host: HostWithValues): Json {
  const [names, sizes] = [factOf(host, 'disks.name'), factOf(host, 'disks.size')];
  if (!Array.isArray(names) || !Array.isArray(sizes)) return sizes;
  if (sizes.some(isUnknown)) return UNKNOWN;
  return sizes.reduce((sum: number, size, at) => (STACKED.test(names[at]) ? sum : sum + size), 0) || null;
}
