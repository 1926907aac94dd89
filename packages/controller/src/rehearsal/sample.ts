import type { HostName, RoleDocument, SiteDocument, UseDocument } from '@rolecall/protocol';
import { formsCluster } from '../plan/graph/forms-cluster.ts';
import { addressLabelsIn } from '../plan/graph/references.ts';

/** Fewer members would not form a quorum, so they would behave unlike the real cluster. */
const QUORUM_SIZE = 3;

/** A use in one version of a site, with its hosts. */
export interface PlacedUse {
  readonly site: SiteDocument;
  readonly use: UseDocument;
  readonly hosts: readonly HostName[];
}

export interface Candidate {
  readonly name: HostName;
  readonly os: string;
  readonly labels: Readonly<Record<string, string>>;
}

const roleOf = ({ site, use }: PlacedUse): RoleDocument =>
  site.roles.find(({ name }) => name === use.role) as RoleDocument;
const hasRollout = (placed: PlacedUse): boolean =>
  (placed.site.rollout ?? placed.use.rollout ?? roleOf(placed).rollout) !== undefined;

interface Group {
  readonly hosts: readonly HostName[];
  readonly uses: readonly PlacedUse[];
}

/** Groups the hosts that have the same uses and the same system. */
function groupsOf(candidates: readonly Candidate[], uses: readonly PlacedUse[]): readonly Group[] {
  const members = uses.map(({ hosts }) => new Set(hosts));
  const usesOn = (host: HostName) => members.map((hosts) => hosts.has(host));
  const groups = Map.groupBy(candidates, ({ name, os }) => JSON.stringify([os, usesOn(name)]));
  return [...groups.values()].map((group) => {
    const hosts = group.map(({ name }) => name).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
    return { hosts, uses: uses.filter((_, index) => members[index]?.has(hosts[0] as HostName)) };
  });
}

/** Returns the smallest permitted size of a cluster that already has `chosen` members in the sample. */
function sizeOf(placed: PlacedUse, chosen: number): number {
  const { sizes, leastInProduction = 0 } = roleOf(placed).cluster;
  const least = Math.max(chosen, QUORUM_SIZE, placed.site.wants?.mode === 'production' ? leastInProduction : 0);
  const permitted = sizes.length === 0 ? [least] : sizes.filter((size) => size >= least);
  return Math.min(placed.hosts.length, ...permitted);
}

/** Returns the hosts that each `addresses()` refers to. */
const addressedHosts = (candidates: readonly Candidate[], uses: readonly PlacedUse[]): readonly HostName[][] =>
  uses
    .flatMap(({ use }) => addressLabelsIn(use.params))
    .map((wanted) =>
      candidates
        .filter(({ labels }) => Object.entries(wanted).every(([label, value]) => labels[label] === value))
        .map(({ name }) => name),
    );

/**
 * Chooses one host of each group, or two for a rollout, then one for each `addresses()`, and then enough members for
 * each cluster. Hosts without a use count only if a parameter refers to them. Any subset of a cluster keeps its members
 * apart, so `apartBy` needs no care.
 */
export function sampleHosts(candidates: readonly Candidate[], uses: readonly PlacedUse[]): readonly HostName[] {
  // A role may refuse a parameter that names a host which is not there.
  const words = new Set(uses.flatMap(({ use }) => JSON.stringify(use.params).split('"')));
  const namedFirst = (hosts: readonly HostName[]) => hosts.toSorted((a, b) => +words.has(b) - +words.has(a));
  const chosen = new Set(
    groupsOf(candidates, uses)
      .filter((group) => group.uses.length > 0 || group.hosts.some((host) => words.has(host)))
      .flatMap((group) => namedFirst(group.hosts).slice(0, group.uses.some(hasRollout) ? 2 : 1)),
  );
  for (const hosts of addressedHosts(candidates, uses))
    if (hosts[0] !== undefined && !hosts.some((host) => chosen.has(host))) chosen.add(hosts[0]);
  const clusters = uses.filter((placed) => formsCluster({ role: roleOf(placed) }));
  // A new member of one cluster may also join another, and give that an invalid size.
  for (let before = -1; before !== chosen.size;) {
    before = chosen.size;
    for (const cluster of clusters) {
      const others = namedFirst(cluster.hosts.filter((host) => !chosen.has(host)));
      const count = cluster.hosts.length - others.length;
      for (const host of others.slice(0, sizeOf(cluster, count) - count)) chosen.add(host);
    }
  }
  return candidates.map(({ name }) => name).filter((name) => chosen.has(name));
}

/** Returns the chosen hosts of each group, with the other hosts that they stand for. */
export const standInsFor = (
  candidates: readonly Candidate[],
  uses: readonly PlacedUse[],
  chosen: readonly HostName[],
): readonly { readonly hosts: readonly HostName[]; readonly standFor: readonly HostName[] }[] =>
  groupsOf(candidates, uses).map(({ hosts }) => ({
    hosts: hosts.filter((host) => chosen.includes(host)),
    standFor: hosts.filter((host) => !chosen.includes(host)),
  }));
