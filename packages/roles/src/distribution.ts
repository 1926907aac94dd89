import { familyOfOs, type OsFamily } from '@rolecall/protocol/os-family';
import type { Host } from './context.ts';
import type { Declared } from './declared.ts';
import { directory, pkg, selinuxFileContext } from './kinds.ts';

/** The names and paths that differ between distributions. */
export interface Distribution {
  readonly family: OsFamily;
  /** The major release, such as 12 for Debian 12 or 9 for Rocky Linux 9.5. NaN if the host has none. */
  readonly major: number;
  /** The packages to install for each purpose. */
  readonly packages: Readonly<Record<'sshClient' | 'pythonVenv' | 'iptables' | 'conntrack', readonly string[]>>;
  readonly sshUnit: string;
  readonly chrony: {
    readonly unit: string;
    readonly config: string;
    readonly driftFile: string;
    readonly optionsVariable: string;
  };
  readonly nodeExporterPackage: string;
  /** Returns the packages that provide a locale, such as `de_DE.UTF-8`. */
  localePackages(locale: string): readonly string[];
  /** Returns the package and home directory of a headless OpenJDK runtime. */
  openJdk(version: number): { readonly name: string; readonly home: string };
}

const debian = (major: number, architecture: string): Distribution => ({
  family: 'debian',
  major,
  packages: {
    // Plans run ssh as a temporary user, whose name it can only look up with libnss-systemd.
    sshClient: ['openssh-client', 'libnss-systemd'],
    pythonVenv: ['python3-venv'],
    iptables: ['iptables'],
    conntrack: ['conntrack'],
  },
  sshUnit: 'ssh',
  chrony: {
    unit: 'chrony',
    config: '/etc/chrony/chrony.conf',
    driftFile: '/var/lib/chrony/chrony.drift',
    optionsVariable: 'DAEMON_OPTS',
  },
  nodeExporterPackage: 'prometheus-node-exporter',
  localePackages: () => ['locales'],
  openJdk: (version) => ({
    name: `openjdk-${version}-jre-headless`,
    home: `/usr/lib/jvm/java-${version}-openjdk-${architecture}`,
  }),
});

const rhel = (major: number): Distribution => ({
  family: 'rhel',
  major,
  packages: {
    sshClient: ['openssh-clients'],
    pythonVenv: [major === 8 ? 'python36' : 'python3'],
    iptables: [major === 8 ? 'iptables' : 'iptables-nft'],
    conntrack: ['conntrack-tools'],
  },
  sshUnit: 'sshd',
  chrony: {
    unit: 'chronyd',
    config: '/etc/chrony.conf',
    driftFile: '/var/lib/chrony/drift',
    optionsVariable: 'OPTIONS',
  },
  // From EPEL.
  nodeExporterPackage: major === 8 ? 'golang-github-prometheus-node-exporter' : 'node-exporter',
  localePackages: (locale) => (locale.startsWith('C.') ? [] : [`glibc-langpack-${locale.split(/[_.@]/)[0]}`]),
  openJdk(version) {
    const series = version === 8 ? '1.8.0' : version;
    return { name: `java-${series}-openjdk-headless`, home: `/usr/lib/jvm/jre-${series}-openjdk` };
  },
});

const osOf = ({ facts: { os } }: Pick<Host, 'facts'>) => (os === undefined || 'unknown' in os ? undefined : os);

/**
 * Returns the names and paths of a host's distribution. A host that has not reported its system gets Debian's.
 *
 * @example
 *   service(distributionOf(host).sshUnit, { running: true })
 */
export function distributionOf(host: Pick<Host, 'facts'>): Distribution {
  const { id = '', version = '', architecture = '' } = osOf(host) ?? {};
  const major = Number.parseInt(version, 10);
  return familyOfOs(id) === 'rhel' ? rhel(major) : debian(major, architecture);
}

/**
 * Picks the value for a host's family.
 *
 * @example
 *   pkg(byFamily(host, { debian: 'apache2', rhel: 'httpd' }))
 */
export const byFamily = <Value>(host: Pick<Host, 'facts'>, values: Readonly<Record<OsFamily, Value>>): Value =>
  values[distributionOf(host).family];

/**
 * Declares things that every Debian host has, but a minimal RHEL lacks. `backups` is the directory /var/backups. They
 * stay if the role is removed.
 */
export function prerequisites(
  host: Pick<Host, 'facts'>,
  ...needs: readonly ('perl' | 'tar' | 'diffutils' | 'backups')[]
): readonly Declared[] {
  if (distributionOf(host).family === 'debian') return [];
  return needs.map((name) =>
    name === 'backups' ? directory('/var/backups', { remove: 'keep' }) : pkg(name, { remove: 'keep' }),
  );
}

/**
 * Returns SELinux resources after the package that they need, or nothing unless the host reports that SELinux is on.
 *
 * @example
 *   ...withSelinux(host, [selinuxPort('8081/tcp', { type: 'http_port_t' })])
 */
export const withSelinux = (host: Pick<Host, 'facts'>, resources: readonly Declared[]): readonly Declared[] =>
  resources.length === 0 || (osOf(host)?.selinux?.mode ?? 'disabled') === 'disabled'
    ? []
    : [pkg('policycoreutils-python-utils', { remove: 'keep' }), ...resources];

/**
 * Labels the scripts in /usr/local/lib/rolecall as programs, for use in `withSelinux`. A unit would otherwise run them
 * in systemd's own domain, which may not touch a service's files or ports.
 */
export const scriptsContext = (): Declared =>
  selinuxFileContext('/usr/local/lib/rolecall', { type: 'bin_t', remove: 'keep' });
