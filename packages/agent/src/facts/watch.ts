import { watch } from 'node:fs';
import { isRhel } from '../host/family.ts';
import { DNF_CACHE } from './dnf-updates.ts';
import { type GatherOptions, machineFingerprint } from './gather.ts';
import { RPM_DATABASES, RPM_DIRECTORY } from './rpm.ts';

/** Debounce delay. apt writes many times in a row. */
const DEBOUNCE_MS = 5_000;

/** Calls back after any process installs or removes packages. */
export const watchPackages = (
  onChange: () => void,
  directory = isRhel() ? RPM_DIRECTORY : '/var/lib/dpkg',
  debounceMs = DEBOUNCE_MS,
): (() => void) =>
  watchDirectory(onChange, directory, debounceMs, (file) => file === 'status' || RPM_DATABASES.includes(file));

/** Calls back after apt or dnf updates its package lists. */
export const watchLists = (
  onChange: () => void,
  directory = isRhel() ? DNF_CACHE : '/var/lib/apt/lists',
  debounceMs = DEBOUNCE_MS,
): (() => void) =>
  watchDirectory(onChange, directory, debounceMs, (file) =>
    directory === DNF_CACHE ? /\.solvx?$/.test(file) : file.includes('_'),
  );

const MACHINE_POLL_MS = 5_000;

/** Calls back after `machineFingerprint` changes. It polls, because Node gets no events for these changes. */
export function watchMachine(onChange: () => void, options: GatherOptions = {}, pollMs = MACHINE_POLL_MS): () => void {
  let last = machineFingerprint(options);
  let isPolling = false;
  const timer = setInterval(async () => {
    // Each poll of a hung disk would block another of Node's few threads.
    if (isPolling) return;
    isPolling = true;
    const before = await last;
    last = machineFingerprint(options);
    if ((await last) !== before) onChange();
    isPolling = false;
  }, pollMs).unref();
  return () => clearInterval(timer);
}

function watchDirectory(
  onChange: () => void,
  directory: string,
  debounceMs: number,
  isRelevant: (file: string) => boolean,
): () => void {
  let timer: NodeJS.Timeout | undefined;
  try {
    const watcher = watch(directory, { persistent: false }, (_, file) => {
      if (file === null || !isRelevant(file)) return;
      clearTimeout(timer);
      timer = setTimeout(onChange, debounceMs).unref();
    });
    watcher.on('error', () => watcher.close());
    return () => {
      clearTimeout(timer);
      watcher.close();
    };
  } catch {
    return () => {};
  }
}
