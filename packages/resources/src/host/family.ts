import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';

/** Some Debian hosts have the first file too, to satisfy a vendor's installer. */
export const RHEL_MARKER = '/etc/redhat-release';
export const DEBIAN_MARKER = '/etc/debian_version';

/** The interpreters that dnf may use, in order. On RHEL 8, `python3` is optional and may be another version. */
export const SYSTEM_PYTHONS = ['/usr/libexec/platform-python', '/usr/bin/python3'] as const;

/** Returns true on RHEL and its rebuilds. */
export const isRhel = async (host: Pick<Host, 'stat'>): Promise<boolean> =>
  (await host.stat(RHEL_MARKER)) !== undefined && (await host.stat(DEBIAN_MARKER)) === undefined;

/** Returns the Python that has the bindings of dnf and SELinux. */
export const systemPython = async (host: Pick<Host, 'stat'>): Promise<string> =>
  SYSTEM_PYTHONS[(await host.stat(SYSTEM_PYTHONS[0])) === undefined ? 1 : 0];

/** Throws on a host of another family. */
export async function requireRhel(host: Pick<Host, 'stat'>, kind: string): Promise<void> {
  if (!(await isRhel(host))) throw new ResourceError('other_family', `${kind} needs a host of the RHEL family.`);
}
