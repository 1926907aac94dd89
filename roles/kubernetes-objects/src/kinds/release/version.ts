import { type Host, ResourceError, succeeded } from '@rolecall/roles/provider';
import { isNotInstalled } from '../object/kubectl.ts';
import { helmError } from './helm.ts';

export interface HelmVersion {
  readonly major: number;
  readonly minor: number;
}

/** The first release with `--hide-notes`. A chart's notes often contain passwords, and would be stored with the run. */
const MIN_VERSION: HelmVersion = { major: 3, minor: 16 };

const isAtLeast = (version: HelmVersion, min: HelmVersion): boolean =>
  version.major > min.major || (version.major === min.major && version.minor >= min.minor);

/**
 * Returns the version of the host's Helm, or undefined if Helm is not installed.
 * @throws ResourceError `helm_unsupported` if the version is too old or cannot be parsed
 */
export async function installedVersion(host: Host): Promise<HelmVersion | undefined> {
  const argv = ['helm', 'version', '--template={{.Version}}'];
  const completed = await host.query(argv);
  if (isNotInstalled(completed)) return undefined;
  if (!succeeded(completed)) throw helmError('cannot determine the version of Helm', argv, completed);
  const printed = completed.stdout.trim().slice(0, 100);
  const [, major, minor] = /^v?(\d+)\.(\d+)/.exec(printed) ?? [];
  const version = { major: Number(major), minor: Number(minor) };
  if (isAtLeast(version, MIN_VERSION)) return version;
  throw new ResourceError(
    'helm_unsupported',
    `Helm version "${printed}" is not supported. Install Helm ${MIN_VERSION.major}.${MIN_VERSION.minor} or later on this host first.`,
  );
}

/** Like `installedVersion`, but throws if Helm is not installed. */
export async function requiredVersion(host: Host): Promise<HelmVersion> {
  const version = await installedVersion(host);
  if (version !== undefined) return version;
  throw new ResourceError('helm_missing', 'cannot read or change releases: helm is not installed on this host', {
    hint: 'Declare helm on this host before releases, and keep it until they are removed.',
  });
}

/** Returns the flags that make `helm list` include every status. Helm 4 does so by default and rejects `--all`. */
export const listFlags = ({ major }: HelmVersion): readonly string[] => (major >= 4 ? [] : ['--all']);

/** Returns the flag that makes a failed upgrade roll back. Helm 4 renamed it. */
export const rollbackFlag = ({ major }: HelmVersion): string => (major >= 4 ? '--rollback-on-failure' : '--atomic');
