import type { AffectedPackage, Vulnerability } from '@rolecall/protocol/api/vulnerabilities';
import type { SourcePackage } from '@rolecall/protocol/source-packages';
import { advisoriesFor, affectedSources, linuxSourcesOf } from '../store/facts/advisories.ts';
import { sourceIn, sourceNamesIn } from '../store/facts/source-packages.ts';
import { nextTurn } from '../time-slicing.ts';
import { matchPackage } from './advisory-match.ts';
import type { Scope } from './advisory-scope.ts';
import {
  fixInLaterSeries,
  isKernelName,
  matchReplacedKernel,
  seriesOfMetapackage,
  successorOf,
} from './kernel-series.ts';

type Finding = Omit<Vulnerability, 'hostGroup'>;

/** The advisory entries of one package, by vulnerability. */
type Entries = ReadonlyMap<string, readonly AffectedPackage[]>;

async function readEntries({ reader, release, filter }: Scope, source: string): Promise<Entries> {
  const all = (await advisoriesFor(reader, release, source, filter?.advisories)).flatMap(
    ({ advisory, ids, affected }) => (filter ? [filter.id] : ids).map((id) => ({ id, advisory, affected })),
  );
  return new Map(
    [...Map.groupBy(all, ({ id }) => id)].map(([id, records]) => {
      // A notice applies all of its CVEs to all of its packages, so the record of a single CVE is more exact.
      const exact = records.filter(({ advisory, affected }) => advisory.endsWith(id) && !affected[0]?.withdrawn);
      return [id, (exact.length > 0 ? exact : records).flatMap(({ affected }) => affected)];
    }),
  );
}

/** Matches one source package, and reads the advisories of each related package only once. */
function matcherFor(scope: Scope, own: Entries, kernelNames: readonly string[]) {
  const { release } = scope;
  const cache = new Map<string, Entries>();
  const entriesFor = async (name: string): Promise<Entries> => {
    const entries = cache.get(name) ?? (await readEntries(scope, name));
    cache.set(name, entries);
    return entries;
  };
  return async (source: SourcePackage, successor: SourcePackage | undefined): Promise<Finding[]> => {
    // Old kernels stay installed as a fallback.
    if (successor && source.kernel === undefined) return [];
    const next = successor && kernelNames.includes(successor.name) && (await entriesFor(successor.name));
    const later = await Promise.all(seriesOfMetapackage(source, kernelNames).map(entriesFor));
    return [...own].flatMap(([id, entries]) => {
      let match = matchPackage(release, source, entries);
      if (match && next) match = matchReplacedKernel(release, match, successor, next.get(id) ?? []);
      if (match?.state === 'no-fix') {
        const series = later.map((other) => other.get(id) ?? []);
        match = fixInLaterSeries(release, source, series) ?? match;
      }
      return match ? { id, package: source.name, ...match, binaries: source.binaries } : [];
    });
  };
}

/** Yields the findings of each installed package, with the digests of the sets that share them. */
export async function* findingsIn(scope: Scope): AsyncGenerator<{ digests: string[]; findings: Finding[] }> {
  const { reader, release, digests, filter, kernels } = scope;
  const names = await (filter ? affectedSources(reader, release, filter.advisories) : sourceNamesIn(reader, digests));
  const kernelNames = kernels.size > 0 && names.some(isKernelName) ? await linuxSourcesOf(reader, release) : [];
  for (const name of names) {
    const entries = await readEntries(scope, name);
    if (entries.size === 0) continue;
    const match = matcherFor(scope, entries, kernelNames);
    for (const [entry, rows] of Map.groupBy(await sourceIn(reader, digests, name), (row) => row.entry)) {
      const source: SourcePackage = JSON.parse(entry);
      const sets = rows.map(({ digest }) => ({ digest, successor: successorOf(source, kernels.get(digest) ?? []) }));
      for (const group of Map.groupBy(sets, ({ successor }) => JSON.stringify(successor)).values()) {
        await nextTurn();
        const findings = await match(source, group[0]?.successor);
        if (findings.length > 0) yield { digests: group.map(({ digest }) => digest), findings };
      }
    }
  }
}
