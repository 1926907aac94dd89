import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { FOREIGN_SOURCES, UNPACKAGED_KERNEL, UNSCANNED_PROCESSES } from '@rolecall/protocol/source-markers';
import type { SourcePackage } from '@rolecall/protocol/source-packages';
import { isSourceCovered } from '../store/facts/advisories.ts';
import { sourceNamesIn } from '../store/facts/source-packages.ts';
import { isInLineWithFix, usesRpm } from './advisory-match.ts';
import { type Filter, installedIn, type Scope } from './advisory-scope.ts';
import { isFallback, isKernelName } from './kernel-series.ts';

const MAX_AGE_MS = 7 * 86_400_000;
const MAX_NAMES = 10;
const HINT = 'pass an OSV file or URL to `controller vulnerabilities import`';
const UNKNOWN_ORIGIN =
  "the origin of its packages is not known, which needs a current agent and the distribution's package lists";

/** Returns why the advisories cannot clear any host of a release. `modified` is the time of the newest. */
export function whyNoData(release: string, modified: number | undefined, filter?: Filter): string | undefined {
  if (modified === undefined) return `there are no advisories for ${release}; ${HINT}`;
  if (Date.now() - modified > MAX_AGE_MS)
    return `the newest advisory for ${release} is from ${new Date(modified).toISOString().slice(0, 10)}; ${HINT}`;
  if (filter === undefined) return undefined;
  if (filter.advisories.length === 0) return `no imported advisory mentions ${filter.id}`;
  if (filter.entries.some((entry) => entry.release === release)) return undefined;
  if (usesRpm(release))
    return `no advisory for ${release} mentions ${filter.id}, and this distribution lists only fixed vulnerabilities`;
  // The records of Debian and Ubuntu omit the releases that were never affected.
  const [system] = release.split(':');
  const others = filter.entries.filter((entry) => entry.release.startsWith(`${system}:`));
  if (others.length === 0) return `no advisory for ${system} mentions ${filter.id}`;
  return others.some(({ withdrawn }) => withdrawn)
    ? `the advisory for ${filter.id} is no longer updated, and does not mention ${release}`
    : undefined;
}

/** Vendors name their packages differently: docker-ce for docker.io, or postgresql-17 for postgresql-15. */
const stemOf = (name: string): string => name.replace(/(?<=[a-z])[^a-z].*/i, '');

function notCovered(names: readonly string[]): string {
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  return `the advisories do not cover packages from outside its release: ${names.slice(0, MAX_NAMES).join(', ')}${more}`;
}

/** The distribution's version numbers say nothing about the builds of others. */
async function originGaps(scope: Scope): Promise<Map<string, string>> {
  const { filter, release } = scope;
  const named = new Set(filter?.entries.map(({ name }) => name));
  const stems = new Set([...named].map(stemOf));
  const markers = await installedIn(scope, [FOREIGN_SOURCES]);
  const installed = await installedIn(scope, [...named]);
  const unmarked = scope.digests.filter((digest) => filter && !markers.has(digest) && !installed.has(digest));
  const namesakes = (await sourceNamesIn(scope.reader, unmarked)).filter((name) => stems.has(stemOf(name)));
  const withNamesakes = await installedIn({ ...scope, digests: unmarked }, namesakes);
  const entries = Map.groupBy(filter?.entries.filter((entry) => entry.release === release) ?? [], ({ name }) => name);
  const isComparable = ({ name, versions, kernel }: SourcePackage): boolean =>
    (kernel ? [kernel] : versions).every((version) => isInLineWithFix(version, entries.get(name) ?? []));
  const gaps = new Map<string, string>();
  for (const digest of scope.digests) {
    const [sources, kernels] = [installed.get(digest) ?? [], scope.kernels.get(digest) ?? []];
    const settled = [...sources.filter(isComparable), ...kernels.filter((kernel) => isFallback(kernel, kernels))];
    const isInDoubt = (name: string): boolean =>
      (!filter || stems.has(stemOf(name))) && !settled.some((source) => source.name === name);
    const foreign = markers.get(digest)?.[0]?.binaries.filter(isInDoubt);
    if (foreign?.length) gaps.set(digest, notCovered(foreign));
    if (!foreign && (!filter || withNamesakes.has(digest) || sources.some(({ name }) => isInDoubt(name))))
      gaps.set(digest, UNKNOWN_ORIGIN);
  }
  return gaps;
}

/** A vendor can ship affected code under any name, so the answer for one CVE names the packages that it assumes are unrelated. */
export async function originWarnings(scope: Scope, gaps: ReadonlyMap<string, string>): Promise<DiagnosticText[]> {
  if (scope.filter === undefined) return [];
  const named = new Set(scope.filter.entries.map(({ name }) => name));
  const markers = await installedIn(scope, [FOREIGN_SOURCES]);
  const names = [...markers]
    .flatMap(([digest, [marker]]) => (gaps.has(digest) ? [] : (marker?.binaries ?? [])))
    .filter((name) => !named.has(name));
  const hasUnmarked = scope.digests.some((digest) => digest !== '' && !gaps.has(digest) && !markers.has(digest));
  return [
    ...(names.length > 0 ? [notCovered([...new Set(names)].sort())] : []),
    ...(hasUnmarked ? [UNKNOWN_ORIGIN] : []),
  ].map((text) => diagnostic('advisory_gap', `on a host with ${scope.release}, ${text}`));
}

/** A container runs the kernel of its machine, which it can neither check nor patch. */
export async function kernelWarnings(scope: Scope, gaps: ReadonlyMap<string, string>): Promise<DiagnosticText[]> {
  const { filter, release, digests } = scope;
  if (!filter?.entries.some(({ name }) => isKernelName(name))) return [];
  const kernels = usesRpm(release) ? await installedIn(scope, ['kernel', 'kernel-rt']) : scope.kernels;
  const lacksKernel = (digest: string): boolean => !kernels.get(digest)?.some(({ kernel }) => kernel !== undefined);
  return digests.some((digest) => digest !== '' && !gaps.has(digest) && lacksKernel(digest))
    ? [
        diagnostic(
          'advisory_gap',
          `the kernel of a container with ${release} was not checked`,
          'check the machine that runs it',
        ),
      ]
    : [];
}

/** How distributions name the libraries of interpreted languages. */
const INTERPRETED = /^(python[\d.]*|ruby|rubygem|node|nodejs|php|perl)-|-(java|perl)$/;

/** A replaced library shows in a process's memory map, but code that an interpreter has read does not. */
export async function interpreterWarnings(scope: Scope): Promise<DiagnosticText[]> {
  const entries = scope.filter?.entries.filter(({ release }) => release === scope.release) ?? [];
  if (entries.length === 0) return [];
  const sources = [
    ...(
      await installedIn(
        scope,
        entries.map(({ name }) => name),
      )
    ).values(),
  ].flat();
  const found = sources.find(({ name, binaries }) => [name, ...binaries].some((each) => INTERPRETED.test(each)));
  return found === undefined
    ? []
    : [
        diagnostic(
          'advisory_gap',
          `programs that use the interpreted code of ${found.name} were not checked`,
          'restart them after its upgrade',
        ),
      ];
}

async function kernelGaps(scope: Scope): Promise<Map<string, string>> {
  const gaps = new Map<string, string>();
  if (scope.filter?.entries.some(({ name }) => isKernelName(name)) === false) return gaps;
  const inUse = [...scope.kernels].flatMap(([digest, kernels]) =>
    kernels.filter((kernel) => !isFallback(kernel, kernels)).map(({ name }) => ({ digest, name })),
  );
  // Every kernel has vulnerabilities, so a kernel that no advisory names is not tracked.
  for (const [name, sets] of Map.groupBy(inUse, (kernel) => kernel.name))
    if (!(await isSourceCovered(scope.reader, scope.release, name)))
      for (const { digest } of sets) gaps.set(digest, `the advisories do not cover its kernel, ${name}`);
  for (const digest of (await installedIn(scope, [UNPACKAGED_KERNEL])).keys())
    gaps.set(digest, 'its running kernel belongs to no installed package');
  return gaps;
}

/** Returns why findings may be missing, by the digest of a set of packages. */
export async function coverageGaps(scope: Scope): Promise<ReadonlyMap<string, string>> {
  const gaps = new Map([...(await originGaps(scope)), ...(await kernelGaps(scope))]);
  for (const digest of (await installedIn(scope, [UNSCANNED_PROCESSES])).keys())
    gaps.set(digest, 'its processes could not be checked for needed restarts; see: journalctl -u rolecall-agent');
  return gaps;
}
