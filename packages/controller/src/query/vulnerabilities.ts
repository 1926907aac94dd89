import type { HostName } from '@rolecall/protocol';
import {
  SEVERITIES,
  VULNERABILITY_STATES,
  type Vulnerability,
  type VulnerabilityReport,
} from '@rolecall/protocol/api/vulnerabilities';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Reader } from '../store/core/reader.ts';
import { feedTimes } from '../store/facts/advisories.ts';
import { scalarsAt } from '../store/facts/fact-index.ts';
import { sourceSetsOf } from '../store/facts/source-packages.ts';
import { coverageGaps, interpreterWarnings, kernelWarnings, originWarnings, whyNoData } from './advisory-coverage.ts';
import { findingsIn } from './advisory-findings.ts';
import { filterFor, kernelsIn, type Scope } from './advisory-scope.ts';

const MAX_FINDINGS = 100_000;

type Rated = Pick<Vulnerability, 'state' | 'severity'>;

/** Orders by state, then by severity. An unrated vulnerability may be serious, so it does not come last. */
export const byUrgency = (a: Rated, b: Rated): number =>
  VULNERABILITY_STATES.indexOf(a.state) - VULNERABILITY_STATES.indexOf(b.state) ||
  SEVERITIES.indexOf(a.severity ?? 'medium') - SEVERITIES.indexOf(b.severity ?? 'medium');

/** Matches the hosts' packages with all advisories, or with those for one id. */
export async function findVulnerabilities(
  reader: Reader,
  hosts: readonly HostName[],
  id?: string,
): Promise<VulnerabilityReport> {
  const filter = id === undefined ? undefined : await filterFor(reader, id);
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
  const gaps = new Map<string, string | undefined>();
  const warnings: string[] = [];
  for (const [release, members] of Map.groupBy(hosts, releaseOf)) {
    const byDigest = Map.groupBy(members, (host) => sets.get(host)?.digest ?? '');
    const digests = [...byDigest.keys()];
    const scope = { reader, release, digests, filter, kernels: await kernelsIn(reader, digests) };
    const [noData, setGaps] = [whyNoData(release, feeds.get(release), filter), await coverageGaps(scope)];
    for (const host of members) gaps.set(host, noData ?? setGaps.get(sets.get(host)?.digest ?? ''));
    warnings.push(...(await originWarnings(scope, setGaps)), ...(await kernelWarnings(scope, setGaps)));
    warnings.push(...(await interpreterWarnings(scope)));
    await addFindings(report, scope, byDigest);
  }
  // A replaced set is deleted, so its host would look unaffected.
  const current = await sourceSetsOf(reader, hosts);
  const whyUnknown = (host: string): string | undefined => {
    const set = sets.get(host);
    if (set === undefined)
      return 'the host has not reported its source packages, which needs an installed and current agent';
    if (set.digest !== current.get(host)?.digest) return 'its packages changed during the query; try again';
    return set.problem ?? gaps.get(host);
  };
  for (const [why, members] of Map.groupBy(hosts, whyUnknown))
    if (why !== undefined) report.unknown.push({ why, hosts: members });
  report.findings.sort((a, b) => byUrgency(a, b) || Number(a.id < b.id) - Number(a.id > b.id));
  return warnings.length === 0 ? report : { ...report, warnings };
}

async function addFindings(
  report: VulnerabilityReport,
  scope: Scope,
  hostsByDigest: ReadonlyMap<string, readonly HostName[]>,
): Promise<void> {
  for await (const { digests, findings } of findingsIn(scope)) {
    const hostGroup = report.hostGroups.push(digests.flatMap((digest) => hostsByDigest.get(digest) ?? []).sort()) - 1;
    for (const finding of findings) report.findings.push({ ...finding, hostGroup });
    if (report.findings.length > MAX_FINDINGS)
      throw new ControllerError('too_large', `there are more than ${MAX_FINDINGS} findings`, {
        hint: 'name one CVE, or select fewer hosts with --limit',
      });
  }
}

/** A host's findings in order of precedence, or the reason why it is not known to be unaffected. */
export type Exposure = readonly Vulnerability[] | { readonly unknown: string };

/** Returns each host's exposure to one vulnerability. Unaffected hosts are omitted. */
export async function exposuresTo(
  reader: Reader,
  hosts: readonly string[],
  id: string,
  isIgnored?: (finding: Vulnerability, host: HostName) => boolean,
): Promise<ReadonlyMap<string, Exposure>> {
  return exposuresIn(await findVulnerabilities(reader, hosts as readonly HostName[], id), isIgnored);
}

export function exposuresIn(
  { findings, hostGroups, unknown }: VulnerabilityReport,
  isIgnored?: (finding: Vulnerability, host: HostName) => boolean,
): ReadonlyMap<string, Exposure> {
  const found = new Map<string, readonly Vulnerability[]>();
  for (const finding of findings)
    for (const host of hostGroups[finding.hostGroup] ?? [])
      if (!isIgnored?.(finding, host)) found.set(host, [...(found.get(host) ?? []), finding]);
  return new Map<string, Exposure>([
    ...unknown.flatMap((entry) => entry.hosts.map((host) => [host, { unknown: entry.why }] as const)),
    ...found,
  ]);
}
