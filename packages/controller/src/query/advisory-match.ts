import type { AffectedPackage, RangeEvent, Vulnerability } from '@rolecall/protocol/api/vulnerabilities';
import { compareRpmVersions } from '@rolecall/protocol/rpm-version';
import type { SourcePackage } from '@rolecall/protocol/source-packages';
import { compareVersions } from './debian-version.ts';

type Compare = (a: string, b: string) => number;

const versionOf = (event: RangeEvent): string => Object.values(event).join();

/** In OSV, `introduced: "0"` precedes every version, including `0~1`. */
const isBeginning = (event: RangeEvent): boolean => 'introduced' in event && event.introduced === '0';

function isInRange(version: string, events: readonly RangeEvent[], compare: Compare): boolean {
  const limits = events.filter((event) => 'limit' in event);
  if (limits.length > 0 && !limits.some(({ limit }) => limit === '*' || compare(version, limit) < 0)) return false;
  const passed = events.filter((event) => {
    const order = isBeginning(event) ? 1 : compare(version, versionOf(event));
    return !('limit' in event) && ('last_affected' in event ? order > 0 : order >= 0);
  });
  const last = passed
    .sort((a, b) => Number(isBeginning(b)) - Number(isBeginning(a)) || compare(versionOf(a), versionOf(b)))
    .at(-1);
  return last !== undefined && 'introduced' in last;
}

/** Matches a package with everything that advisories say about one vulnerability. Undefined if it is not affected. */
export function matchPackage(
  release: string,
  { versions, kernel, replaced }: SourcePackage,
  entries: readonly Pick<AffectedPackage, 'ranges' | 'versions'>[],
): Pick<Vulnerability, 'state' | 'installed' | 'fixed'> | undefined {
  const compare = /^(debian|ubuntu):/.test(release) ? compareVersions : compareRpmVersions;
  const isAffected = (version: string): boolean =>
    entries.some(
      (entry) => entry.versions.includes(version) || entry.ranges.some((events) => isInRange(version, events, compare)),
    );
  // Debian writes `fixed: "0"` for a release that was never affected.
  const fixes = entries
    .flatMap(({ ranges }) => ranges.flat())
    .flatMap((event) => ('fixed' in event && event.fixed !== '0' ? event.fixed : []))
    .sort(compare);
  const sorted = versions.toSorted(compare);
  // Old kernels stay installed as a fallback.
  const installed = (kernel === undefined ? sorted : sorted.slice(-1)).find(isAffected);
  if (installed !== undefined) {
    const later = fixes.filter((fix) => compare(fix, installed) > 0);
    const fixed = later.find((fix) => !isAffected(fix)) ?? later.at(-1) ?? null;
    return { state: fixed === null ? 'no-fix' : 'fix-available', installed, fixed };
  }
  const newest = sorted.at(-1) ?? '';
  const fixed = fixes.findLast((fix) => compare(fix, newest) <= 0) ?? null;
  // The version of a replaced library is not known, so it may predate any fix.
  const needsRestart = kernel === undefined ? replaced && fixed !== null : isAffected(kernel);
  return needsRestart ? { state: 'restart-needed', installed: newest, fixed } : undefined;
}
