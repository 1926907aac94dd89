import type { HostName } from '@rolecall/protocol';
import {
  VULNERABILITY_STATES,
  type Vulnerability,
  type VulnerabilityReport,
} from '@rolecall/protocol/api/vulnerabilities';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { UNPACKAGED_KERNEL, UNSCANNED_PROCESSES } from '@rolecall/protocol/source-markers';
import type { SourcePackage } from '@rolecall/protocol/source-packages';
import { advisoriesFor, advisoriesNamed, affectedSources, distributionsIn, feedTimes } from '../store/advisories.ts';
import { scalarsAt } from '../store/fact-index.ts';
import type { Reader } from '../store/reader.ts';
import { sourceIn, sourceNamesIn, sourceSetsOf } from '../store/source-packages.ts';
import { nextTurn } from '../time-slicing.ts';
import { matchPackage, usesRpm } from './advisory-match.ts';

const MAX_AGE_MS = 7 * 86_400_000;
const MAX_FINDINGS = 100_000;
const HINT = 'run: controller vulnerabilities import';

/** One vulnerability, and the advisories that describe it. */
interface Filter {
  readonly id: string;
  readonly advisories: readonly string[];
}

async function whyNoData(
  reader: Reader,
  release: string,
  modified: number | undefined,
  filter: Filter | undefined,
): Promise<string | undefined> {
  if (modified === undefined) return `there are no advisories for ${release}; ${HINT}`;
  if (Date.now() - modified > MAX_AGE_MS)
    return `the newest advisory for ${release} is from ${new Date(modified).toISOString().slice(0, 10)}; ${HINT}`;
  if (filter === undefined) return undefined;
  if (filter.advisories.length === 0) return `no imported advisory mentions ${filter.id}`;
  const mentioned = await distributionsIn(reader, filter.advisories);
  if (mentioned.includes(release)) return undefined;
  // The records of Debian and Ubuntu omit the releases that were never affected.
  const [system] = release.split(':');
  if (!usesRpm(release))
    return mentioned.some((other) => other.startsWith(`${system}:`))
      ? undefined
      : `no advisory for ${system} mentions ${filter.id}`;
  return `no advisory for ${release} mentions ${filter.id}, and this distribution lists only fixed vulnerabilities`;
}

/** Returns the sets whose running kernel is not known, unless the vulnerability is not in a kernel. */
async function withUnknownKernel(
  reader: Reader,
  release: string,
  digests: readonly string[],
  filter: Filter | undefined,
): Promise<readonly string[]> {
  const sources = filter && (await affectedSources(reader, release, filter.advisories));
  if (sources?.some((name) => /^(linux|kernel)(-|$)/.test(name)) === false) return [];
  return (await sourceIn(reader, digests, UNPACKAGED_KERNEL)).map(({ digest }) => digest);
}

/** Matches the hosts' packages with all advisories, or with those for one id. */
export async function findVulnerabilities(
  reader: Reader,
  hosts: readonly HostName[],
  id?: string,
): Promise<VulnerabilityReport> {
  const filter = id === undefined ? undefined : { id, advisories: await advisoriesNamed(reader, id) };
  const [feeds, sets, systems, versions] = await Promise.all([
    feedTimes(reader),
    sourceSetsOf(reader, hosts),
    scalarsAt(reader, hosts, 'os.id'),
    scalarsAt(reader, hosts, 'os.version'),
  ]);
  const releaseOf = (host: string): string => {
    const [system = 'unknown', version] = [systems.get(host), String(versions.get(host) ?? 'unknown')];
    return `${system}:${system === 'ubuntu' ? version : version.split('.')[0]}`;
  };
  const report: VulnerabilityReport = { findings: [], hostGroups: [], unknown: [] };
  const setGaps = new Map<string, string>();
  const gaps = new Map<string, string | undefined>();
  for (const [release, members] of Map.groupBy(hosts, releaseOf)) {
    const byDigest = Map.groupBy(members, (host) => sets.get(host)?.digest ?? '');
    for (const digest of await withUnknownKernel(reader, release, [...byDigest.keys()], filter))
      setGaps.set(digest, 'its running kernel belongs to no installed package');
    for (const { digest } of await sourceIn(reader, [...byDigest.keys()], UNSCANNED_PROCESSES))
      setGaps.set(digest, 'its processes could not be checked for needed restarts; see: journalctl -u rolecall-agent');
    gaps.set(release, await whyNoData(reader, release, feeds.get(release), filter));
    await addFindings(reader, report, release, byDigest, filter);
  }
  // A replaced set is deleted, so its host would look unaffected.
  const current = await sourceSetsOf(reader, hosts);
  const whyUnknown = (host: string): string | undefined => {
    const set = sets.get(host);
    if (set === undefined)
      return 'the host has not reported its source packages, which needs an installed and current agent';
    if (set.digest !== current.get(host)?.digest) return 'its packages changed during the query; try again';
    return set.problem ?? setGaps.get(set.digest) ?? gaps.get(releaseOf(host));
  };
  for (const [why, members] of Map.groupBy(hosts, whyUnknown))
    if (why !== undefined) report.unknown.push({ why, hosts: members });
  const rank = ({ state }: Vulnerability): number => VULNERABILITY_STATES.indexOf(state);
  report.findings.sort((a, b) => rank(a) - rank(b) || Number(a.id < b.id) - Number(a.id > b.id));
  return report;
}

async function addFindings(
  reader: Reader,
  report: VulnerabilityReport,
  release: string,
  hostsByDigest: ReadonlyMap<string, readonly HostName[]>,
  filter: Filter | undefined,
): Promise<void> {
  const digests = [...hostsByDigest.keys()];
  for (const source of await (filter
    ? affectedSources(reader, release, filter.advisories)
    : sourceNamesIn(reader, digests))) {
    const advisories = await advisoriesFor(reader, release, source, filter?.advisories);
    if (advisories.length === 0) continue;
    const byId = Map.groupBy(
      advisories.flatMap(({ advisory, ids, affected }) =>
        (filter ? [filter.id] : ids).map((id) => ({ id, advisory, affected })),
      ),
      ({ id }) => id,
    );
    for (const [entry, rows] of Map.groupBy(await sourceIn(reader, digests, source), (row) => row.entry)) {
      await nextTurn();
      const installed: SourcePackage = JSON.parse(entry);
      let hostGroup: number | undefined;
      for (const [id, records] of byId) {
        // A notice applies all of its CVEs to all of its packages, so the record of a single CVE is more exact.
        const exact = records.filter(({ advisory }) => advisory.endsWith(id));
        const match = matchPackage(
          release,
          installed,
          (exact.length > 0 ? exact : records).flatMap(({ affected }) => affected),
        );
        if (match === undefined) continue;
        hostGroup ??= report.hostGroups.push(rows.flatMap(({ digest }) => hostsByDigest.get(digest) ?? []).sort()) - 1;
        report.findings.push({ id, package: source, ...match, binaries: installed.binaries, hostGroup });
      }
      if (report.findings.length > MAX_FINDINGS)
        throw new ControllerError('too_large', `There are more than ${MAX_FINDINGS} findings`, {
          hint: 'name one CVE, or select fewer hosts with --limit',
        });
    }
  }
}

/** A host's findings in order of precedence, or the reason why it is not known to be unaffected. */
export type Exposure = readonly Vulnerability[] | { readonly unknown: string };

/** Returns each host's exposure to one vulnerability. Unaffected hosts are omitted. */
export async function exposuresTo(
  reader: Reader,
  hosts: readonly string[],
  id: string,
): Promise<ReadonlyMap<string, Exposure>> {
  const { findings, hostGroups, unknown } = await findVulnerabilities(reader, hosts as readonly HostName[], id);
  const found = new Map<string, readonly Vulnerability[]>();
  for (const finding of findings)
    for (const host of hostGroups[finding.hostGroup] ?? []) found.set(host, [...(found.get(host) ?? []), finding]);
  return new Map<string, Exposure>([
    ...unknown.flatMap((entry) => entry.hosts.map((host) => [host, { unknown: entry.why }] as const)),
    ...found,
  ]);
}
