import { refuse } from '@rolecall/roles';
import type { Status } from './answers.ts';

/** Returns the major and minor version, or undefined if the text does not start with them. */
function seriesOf(version = ''): readonly [major: number, minor: number] | undefined {
  const match = /^v?(\d+)\.(\d+)/.exec(version);
  return match === null ? undefined : [Number(match[1]), Number(match[2])];
}

/**
 * Rejects a release that cannot read a member's data. etcd raises its storage version only once all members run the new
 * release, so a partial upgrade can still be rolled back.
 */
export function checkVersion(statuses: readonly (readonly [host: string, status: Status])[], version: string): void {
  const desired = seriesOf(version);
  for (const [host, { storageVersion }] of statuses) {
    const stored = seriesOf(storageVersion);
    if (desired === undefined || stored === undefined) continue;
    const has = `${host} has data from etcd ${stored.join('.')}`;
    if ((desired[0] - stored[0] || desired[1] - stored[1]) < 0) {
      refuse(`cannot downgrade to ${version}: ${has}. Keep that release, or restore a backup from before the upgrade`);
    }
    if (desired[0] === stored[0] && desired[1] > stored[1] + 1) {
      refuse(`cannot upgrade to ${version}: ${has}. Upgrade to ${stored[0]}.${stored[1] + 1} first`);
    }
  }
}
