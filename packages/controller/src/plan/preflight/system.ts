import type { HostName } from '@rolecall/protocol';
import { formatAlternatives } from './amounts.ts';
import { checkFamilies } from './families.ts';
import { olderPackages, uncheckedPackages } from './packages.ts';
import { type Check, type Found, factOf, hostsOf, placeOf, type Subject, usesOn } from './subject.ts';

/**
 * Checks that hosts run a supported and uniform OS release, have recent enough packages, and have swap disabled if a
 * role requires it.
 */
export const checkSystem: Check = (subject) => [
  ...checkFamilies(subject),
  ...releases(subject),
  ...olderPackages(subject),
  ...uncheckedPackages(subject),
  ...checkSwap(subject),
];

const releaseOf = (subject: Subject, host: HostName): string | undefined => {
  const os = factOf(subject.measured.hosts[host], 'os');
  return os === undefined ? undefined : `${os.id} ${os.version}`;
};

function releases(subject: Subject): Found[] {
  const wanted = subject.site.wants?.os;
  const mostCommon =
    wanted === undefined
      ? undefined
      : mostFrequent(hostsOf(subject).flatMap(([host]) => releaseOf(subject, host) ?? []));
  return hostsOf(subject).flatMap(([host]): Found[] => {
    const release = releaseOf(subject, host);
    if (release === undefined) return [];
    const common = { host, what: 'operating system', measured: release, at: placeOf(subject, host) };
    if (wanted !== undefined && !wanted.includes(release))
      return [
        {
          ...common,
          code: 'os_not_listed',
          wanted: formatAlternatives(wanted),
          todo: `reinstall ${host} with ${mostCommon !== undefined && wanted.includes(mostCommon) ? mostCommon : wanted.at(-1)}`,
        },
      ];
    if (mostCommon !== undefined && release !== mostCommon)
      return [
        {
          ...common,
          code: 'os_differs',
          wanted: `${mostCommon}, like the other hosts`,
          todo: `reinstall ${host} with ${mostCommon}`,
        },
      ];
    return usesOn(subject, host).flatMap(({ use, role }): Found[] => {
      const { os } = role.needs;
      if (os === undefined || os.includes(release)) return [];
      return [
        {
          ...common,
          code: 'os_not_listed',
          use,
          wanted: formatAlternatives(os),
          todo: `assign ${use} to a host running ${formatAlternatives(os)}`,
        },
      ];
    });
  });
}

function mostFrequent(values: readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].toSorted(([a, m], [b, n]) => n - m || (a < b ? -1 : 1))[0]?.[0];
}

const checkSwap = (subject: Subject): Found[] =>
  hostsOf(subject).flatMap(([host, known]): Found[] => {
    const swap = factOf(known, 'mem')?.swap ?? 0;
    const use = usesOn(subject, host).find(({ role }) => role.needs.swap === 'off')?.use;
    if (swap === 0 || use === undefined) return [];
    return [
      {
        code: 'swap_on',
        host,
        use,
        what: 'swap',
        measured: `${Math.round(swap / 1e6)} MB`,
        wanted: `none, for ${use}`,
        todo: `on ${host}, run swapoff -a and remove the swap entry from /etc/fstab`,
        at: placeOf(subject, host),
      },
    ];
  });
