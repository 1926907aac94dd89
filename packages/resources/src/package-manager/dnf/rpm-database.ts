import { compareRpmVersions } from '@rolecall/protocol/rpm-version';

export interface RpmPackage {
  /** Has a suffix for a foreign architecture, as in `glibc:i686`. */
  readonly name: string;
  readonly architecture: string;
  /** `[EPOCH:]VERSION-RELEASE`, without an epoch of 0. */
  readonly version: string;
  /** In seconds since the epoch. */
  readonly installedAt: number;
  /** An interrupted upgrade left more than one version in the database. */
  readonly isDuplicated: boolean;
}

/** Verifying every header would take several times as long as the query itself. */
export const LIST_RPMS: readonly string[] = [
  ...['rpm', '--query', '--all', '--nodigest', '--nosignature', '--queryformat'],
  '%{NAME} %{ARCH} %{EPOCHNUM}:%{VERSION}-%{RELEASE} %{INSTALLTIME}\\n',
];

const OWN_ARCHITECTURES = ['noarch', process.arch === 'arm64' ? 'aarch64' : 'x86_64'];
const SIDE_BY_SIDE = /^(kernel($|-)|kmod-)/;

/** Accepts dnf's `glibc.i686` as well as `glibc:i686`, and drops the host's own architecture. */
export function canonicalRpmName(name: string): string {
  const [base = name, architecture] = name.replace(/\.(noarch|x86_64|aarch64|i686)$/, ':$1').split(':');
  return architecture === undefined || OWN_ARCHITECTURES.includes(architecture) ? base : `${base}:${architecture}`;
}

/**
 * Parses the output of `LIST_RPMS` into one entry per name. That is the newest of several kernels, but the oldest of
 * duplicates, whose files may still be in use. Throws if the output is empty or malformed.
 */
export function parseRpms(text: string): readonly RpmPackage[] {
  const rows = text
    .trimEnd()
    .split('\n')
    .map((line) => {
      const [, name, architecture = '', version = '', time] = /^(\S+) (\S+) (?:0:)?(\S+) (\d+)$/.exec(line) ?? [];
      if (name === undefined) throw new Error(`rpm printed an unexpected list of packages: "${line.slice(0, 100)}"`);
      return { name: canonicalRpmName(`${name}:${architecture}`), architecture, version, installedAt: Number(time) };
    });
  // Imported signing keys appear as packages without an architecture.
  const packages = rows.filter(({ architecture }) => architecture !== '(none)');
  return [...Map.groupBy(packages, ({ name }) => name)].flatMap(([name, versions]) => {
    const isDuplicated = versions.length > 1 && !SIDE_BY_SIDE.test(name);
    const entry = versions.toSorted((a, b) => compareRpmVersions(a.version, b.version)).at(isDuplicated ? 0 : -1);
    return entry === undefined ? [] : [{ ...entry, isDuplicated }];
  });
}

/** The packages that `dnf needs-restarting -r` checks, and other kernel flavors. */
const NEEDS_REBOOT =
  /^(kernel(-rt|-uek|-64k)?(-core)?|glibc|linux-firmware|systemd|dbus(-broker|-daemon)?|microcode_ctl)$/;

/** Its `*.conf` files name more packages that need a reboot, one on each line. */
export const NEEDS_RESTARTING_DIR = '/etc/dnf/plugins/needs-restarting.d';

/** Returns when init started, in seconds since the epoch, given /proc/stat and /proc/1/stat. */
export function bootTimeOf(systemStat: string, initStat: string): number {
  const ticks = initStat.slice(initStat.lastIndexOf(')') + 2).split(' ')[19];
  const seconds = Number(/^btime (\d+)$/m.exec(systemStat)?.[1]) + Number(ticks) / 100;
  if (Number.isNaN(seconds)) throw new Error('cannot read the boot time from /proc');
  return Math.ceil(seconds);
}

/**
 * Returns the core packages that were installed in this boot. A time in the future would outlast every reboot.
 * `configs` has the contents of the files in `NEEDS_RESTARTING_DIR`.
 */
export function awaitingReboot(
  packages: readonly RpmPackage[],
  bootTime: number,
  now: number,
  configs: readonly string[],
): readonly string[] {
  const configured = new Set(configs.flatMap((text) => text.split('\n').map((line) => line.trimEnd())));
  return packages
    .filter(({ name }) => NEEDS_REBOOT.test(name) || configured.has(name))
    .filter(({ installedAt }) => installedAt > bootTime && installedAt <= now)
    .map(({ name }) => name);
}
