/** Returns the package indexes of the host's own release, given `apt-cache policy` and /etc/os-release. */
export function releaseIndexes(policy: string, os: string): string[] {
  return [...policy.matchAll(/\d (.+)\n.*\bo=(?:Debian|Ubuntu(?:ESM\w*)?),(?!.*backports).*\bn=(\w+)/g)].flatMap(
    ([, index = '', codename = '']) => (os.includes(codename) ? index : []),
  );
}

/** A `superseded` version is in no repository, and only the release has a newer one. It may also come from a file. */
export type Origin = 'release' | 'superseded' | 'other';

/** Returns the origin of each installed package, given `apt-cache policy PACKAGE...` and `uname -r`. */
export function debOrigins(
  indexes: readonly string[],
  policy: string,
  kernel: string,
): { readonly name: string; readonly origin: Origin }[] {
  const indexesIn = (text = ''): string[] => text.match(/(?<= {6}-?\d+ )\w.*/g) ?? [];
  const isRelease = (index: string): boolean => indexes.includes(index);
  const originOf = (text: string): Origin => {
    const [newer, rest] = text.split(' *** ');
    const installed = rest?.split(/\n {5}\S/)[0];
    if (indexesIn(installed).some(isRelease)) return 'release';
    if (!indexesIn(text).every(isRelease)) return 'other';
    // Archives drop a version when they publish the next, and the whole name of an old kernel.
    if (indexesIn(newer).length > 0) return 'superseded';
    return /^linux-\w+-\d/.test(text) && !text.includes(kernel) ? 'release' : 'other';
  };
  return policy.split(/^(?=\S)/m).map((text) => ({ name: text.slice(0, text.indexOf(':\n')), origin: originOf(text) }));
}

/** Returns the packages whose versions differ in a field, with its values. A missing field defaults to the package's name. */
function differingIn(records: string, field: RegExp): ReadonlyMap<string, readonly string[]> {
  const byName = Map.groupBy(records.split('\n\n'), (record) => /^Package: (\S+)/m.exec(record)?.[1] ?? '');
  const differing = new Map<string, readonly string[]>();
  for (const [name, versions] of byName) {
    const values = new Set(versions.map((record) => field.exec(record)?.[1] ?? name));
    if (values.size > 1) differing.set(name, [...values]);
  }
  return differing;
}

/** Returns the packages whose versions do not all have the same maintainer address, given `apt-cache show`. */
export const withSeveralMaintainers = (records: string): string[] => [
  ...differingIn(records, /^Maintainer: .*<(.+)>/m).keys(),
];

/** Returns the source names of those `packages` that have several. Advisories know a vendor's podman as libpod. */
export const sourceAliases = (records: string, packages: ReadonlySet<string>): string[] =>
  [...differingIn(records, /^Source: (\S+)/m)].flatMap(([name, sources]) => (packages.has(name) ? sources : []));

/** Returns the distribution's packages, given lines with a name and a vendor. CloudLinux built some of AlmaLinux's. */
export function ownRpms(text: string): string[] {
  return text.match(/^\S+(?= (Red Hat|AlmaLinux|CloudLinux|Rocky))/gm) ?? [];
}
