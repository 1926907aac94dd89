/** Returns the package indexes of the host's own release, given `apt-cache policy` and /etc/os-release. */
export function releaseIndexes(policy: string, os: string): string[] {
  return [...policy.matchAll(/\d (.+)\n.*\bo=(?:Debian|Ubuntu(?:ESM\w*)?),(?!.*backports).*\bn=(\w+)/g)].flatMap(
    ([, index = '', codename = '']) => (os.includes(codename) ? index : []),
  );
}

/** Returns the installed packages that come from `indexes`, given `apt-cache policy PACKAGE...` and `uname -r`. */
export function debsFrom(indexes: readonly string[], policy: string, kernel: string): string[] {
  // Returns for each index in a part of a version table whether it is one of `indexes`.
  const offers = (text = '') => (text.match(/(?<= {6}-?\d+ )\w.*/g) ?? []).map((index) => indexes.includes(index));
  return policy.split(/^(?=\S)/m).flatMap((text) => {
    const [newer, rest] = text.split(' *** ');
    const isOwn =
      offers(rest?.split(/\n {5}\S/)[0]).includes(true) ||
      // Archives drop a version when they publish the next, and the whole name of an old kernel.
      (!offers(text).includes(false) &&
        (offers(newer).length > 0 || (/^linux-\w+-\d/.test(text) && !text.includes(kernel))));
    return isOwn ? text.split(':', 1) : [];
  });
}

/** Returns the distribution's packages, given lines with a name and a vendor. CloudLinux built some of AlmaLinux's. */
export function ownRpms(text: string): string[] {
  return text.match(/^\S+(?= (Red Hat|AlmaLinux|CloudLinux|Rocky))/gm) ?? [];
}
