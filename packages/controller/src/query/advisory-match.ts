import {
  type AffectedPackage,
  highestSeverity,
  type RangeEvent,
  type Vulnerability,
} from '@rolecall/protocol/api/vulnerabilities';
import { compareRpmVersions } from '@rolecall/protocol/rpm-version';
import type { SourcePackage } from '@rolecall/protocol/source-packages';
import { compareVersions } from './debian-version.ts';

type Compare = (a: string, b: string) => number;

type Entry = Omit<AffectedPackage, 'release' | 'name'>;

export type Match = Pick<Vulnerability, 'state' | 'installed' | 'fixed' | 'severity' | 'needsPro'>;

export const usesRpm = (release: string): boolean => !/^(debian|ubuntu):/.test(release);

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

/** Older Debian records have `fixed: "0"` for a release that was never affected. */
const fixesIn = ({ ranges }: Entry): string[] =>
  ranges.flat().flatMap((event) => ('fixed' in event && event.fixed !== '0' ? event.fixed : []));

const withoutCounter = (version: string): string => version.replace(/^0:|\d+$/g, '');

/** Whether a version differs from a fix only in its last number, which makes them comparable whatever its origin. */
export const isInLineWithFix = (version: string, entries: readonly Entry[]): boolean =>
  entries.flatMap(fixesIn).some((fix) => withoutCounter(fix) === withoutCounter(version));

/** An entry stays unfixed if the fix is only in Ubuntu Pro, or came after its record was withdrawn. */
function withoutSuperseded(entries: readonly Entry[]): readonly Entry[] {
  const fixed = entries.filter((entry) => fixesIn(entry).length > 0);
  if (fixed.some(({ needsPro }) => needsPro)) return fixed;
  return fixed.length === 0 ? entries : entries.filter((entry) => !entry.withdrawn || fixed.includes(entry));
}

const isModular = (version: string): boolean => /\.module[_+]el/.test(version);
const prefixOf = (version: string, parts: number): string => version.replace(/^\d+:/, '').split(/[.-]/, parts).join();

/**
 * Records do not name their module stream, so a fix for PHP 8.3 seems to apply to a patched PHP 8.1. This keeps the
 * entries whose fix is closest to the installed version, or all of them if none is for its stream.
 */
function ofSameStream(entries: readonly Entry[], installed: string): readonly Entry[] {
  const withFix = (fits: (fix: string) => boolean) => entries.filter((entry) => fixesIn(entry).every(fits));
  const candidates = isModular(installed)
    ? [2, 1].map((parts) => withFix((fix) => isModular(fix) && prefixOf(fix, parts) === prefixOf(installed, parts)))
    : [withFix((fix) => !isModular(fix))];
  return candidates.find((candidate) => candidate.length > 0) ?? entries;
}

/** Matches a package with everything that advisories say about one vulnerability. Undefined if it is not affected. */
export function matchPackage(
  release: string,
  { versions, kernel, replaced }: SourcePackage,
  all: readonly Entry[],
): Match | undefined {
  const compare = usesRpm(release) ? compareRpmVersions : compareVersions;
  const entries =
    usesRpm(release) && versions.length === 1 ? ofSameStream(all, versions.join()) : withoutSuperseded(all);
  const matchOf = (state: Match['state'], installed: string, fixed: string | null): Match => ({
    state,
    installed,
    fixed,
    severity: highestSeverity(all.map(({ severity }) => severity)),
    needsPro: fixed !== null && entries.every((entry) => entry.needsPro || !fixesIn(entry).includes(fixed)),
  });
  const isAffected = (version: string): boolean =>
    entries.some(
      (entry) => entry.versions.includes(version) || entry.ranges.some((events) => isInRange(version, events, compare)),
    );
  const fixes = entries.flatMap(fixesIn).sort(compare);
  const sorted = versions.toSorted(compare);
  // Old kernels stay installed as a fallback.
  const installed = (kernel === undefined ? sorted : sorted.slice(-1)).find(isAffected);
  if (installed !== undefined) {
    const later = fixes.filter((fix) => compare(fix, installed) > 0);
    const fixed = later.find((fix) => !isAffected(fix)) ?? later.at(-1) ?? null;
    return matchOf(fixed === null ? 'no-fix' : 'fix-available', installed, fixed);
  }
  const newest = sorted.at(-1) ?? '';
  const fixed = fixes.findLast((fix) => compare(fix, newest) <= 0) ?? null;
  // The version of a replaced library is not known, so it may predate any fix.
  const needsRestart = kernel === undefined ? replaced && fixed !== null : isAffected(kernel);
  return needsRestart ? matchOf('restart-needed', newest, fixed) : undefined;
}
