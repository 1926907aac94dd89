import { readFileSync, statSync } from 'node:fs';

const LOCK_FILES = ['/var/lib/dpkg/lock-frontend', '/var/lib/rpm/.rpm.lock'];

/** Whether dpkg or rpm seems to be at work. It does not take their locks, because that could make them fail. */
export function isInstallingPackages(): boolean {
  try {
    const locks = readFileSync('/proc/locks', 'utf8');
    // The device is not compared, because btrfs and overlays report another one there.
    return LOCK_FILES.some((path) => locks.includes(`:${statSync(path, { throwIfNoEntry: false })?.ino} `));
  } catch {
    return false;
  }
}
