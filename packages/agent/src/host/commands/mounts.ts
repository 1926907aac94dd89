import { lstatSync, statSync, unlinkSync } from 'node:fs';
import { dirname } from 'node:path';
import { ResourceError } from '@rolecall/resources/error';

/** Paths go into unit properties, where colons, spaces and percent signs are special. */
const PLAIN_PATH = /^\/[\w.+/-]+$/;

/** A bind mount. `isMade` is true if systemd has to create the mount point. */
export interface Mount {
  readonly from: string;
  readonly to: string;
  readonly isMade: boolean;
}

/** Validates bind mounts, which are keyed by target. Sources must be files, and the target's directory must exist. */
export function mountsOf(bind: Readonly<Record<string, string>> | undefined): readonly Mount[] {
  return Object.entries(bind ?? {}).map(([to, from]) => {
    for (const path of [from, to]) {
      if (!PLAIN_PATH.test(path)) throw bindError(from, to, `"${path}" is not a plain absolute path`);
    }
    if (statSync(from, { throwIfNoEntry: false })?.isFile() !== true)
      throw bindError(from, to, `${from} is not a file`);
    if (statSync(dirname(to), { throwIfNoEntry: false })?.isDirectory() !== true) {
      throw bindError(from, to, `directory ${dirname(to)} does not exist`);
    }
    return { from, to, isMade: isAbsentOrOurs(to) };
  });
}

/**
 * Returns the unit properties for the mounts.
 *
 * If the target doesn't exist, systemd creates an empty file as the mount point, which is visible to the whole host. It
 * is harmless because it is empty and not executable. `ExecStopPost` removes it even if all our processes were killed,
 * and has to enter the host's namespace because the file is busy in the unit's. A `+` prefix would do the same, but
 * systemd 252 serializes it as `ExecStopPostEx=` and then can't parse that on a reload, which happens during apt
 * installs.
 */
export const mountProperties = (mounts: readonly Mount[]): readonly string[] =>
  mounts.flatMap(({ from, to, isMade }) => [
    `BindReadOnlyPaths=${from}:${to}`,
    ...(isMade ? [`ExecStopPost=/usr/bin/nsenter --mount=/proc/1/ns/mnt -- ${removal(to)}`] : []),
  ]);

const removal = (path: string): string =>
  `/usr/bin/find ${path} -maxdepth 0 -type f -empty -not -perm /111 -user root -delete`;

/** Removes a mount point left by a power failure. Call it only when no unit uses it. */
export function removeLeftMountPoint(path: string): void {
  if (isOurs(path)) unlinkSync(path);
}

const isAbsentOrOurs = (path: string): boolean =>
  lstatSync(path, { throwIfNoEntry: false }) === undefined || isOurs(path);

function isOurs(path: string): boolean {
  const found = lstatSync(path, { throwIfNoEntry: false });
  return found?.isFile() === true && found.size === 0 && (found.mode & 0o111) === 0 && found.uid === 0;
}

const bindError = (from: string, to: string, reason: string): ResourceError =>
  new ResourceError('bad_bind', `cannot mount ${from} over ${to}: ${reason}`);
