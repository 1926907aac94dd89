import { ResourceError } from '../../contract/error.ts';
import type { Host } from '../../contract/host.ts';
import { textOf } from '../../host/regular-file.ts';
import { putText } from '../../host/system-file.ts';
import type { RpmPackage } from './rpm-database.ts';

const CONFIG = '/etc/dnf/plugins/versionlock.conf';

/** Returns the path of the versionlock plugin's list, or undefined if the plugin is missing or disabled. */
async function listPath(host: Host): Promise<string | undefined> {
  const config = (await textOf(host, CONFIG)) ?? '';
  return /^enabled\s*=\s*(0|false|no|off)\s*$/im.test(config) ? undefined : /^locklist\s*=\s*(\S+)/m.exec(config)?.[1];
}

/** Returns the lines of the lock list, including comments. */
export async function readLocks(host: Host): Promise<readonly string[]> {
  const path = await listPath(host);
  const text = path === undefined ? undefined : await textOf(host, path);
  return text ? text.trimEnd().split('\n') : [];
}

export async function writeLocks(host: Host, lines: readonly string[]): Promise<void> {
  const path = await listPath(host);
  if (path !== undefined) return putText(host, path, lines.map((line) => `${line}\n`).join(''));
  throw new ResourceError('no_program', "cannot hold packages: dnf's versionlock plugin is missing or disabled.", {
    hint: `Declare pkg('python3-dnf-plugin-versionlock') first, and check ${CONFIG}.`,
  });
}

/** Returns the line that `dnf versionlock add` would write. */
export const lockOf = ({ name, version }: RpmPackage): string =>
  `${name.split(':')[0]}-${version.includes(':') ? '' : '0:'}${version}.*`;

const withoutEpochAndArchitecture = (line: string): string =>
  line
    .trim()
    .replace(/-\d+:/, '-')
    .replace(/\.(\*|noarch|x86_64|aarch64|i686)$/, '');

/** Only a lock on the installed version is a hold. dnf itself enforces wider patterns, such as `nginx-1.24.*`. */
export const holds = (line: string, installed: RpmPackage): boolean =>
  withoutEpochAndArchitecture(line) === withoutEpochAndArchitecture(lockOf(installed));

export const withoutHolds = (lines: readonly string[], packages: readonly RpmPackage[]): readonly string[] =>
  lines.filter((line) => !packages.some((installed) => holds(line, installed)));
