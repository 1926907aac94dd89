import { z } from 'zod';
import { HostName } from '../ids.ts';
import { answers } from './route.ts';

const word = z.string().regex(/^[!-~]{1,200}$/);

export const AdvisoryId = z.string().regex(/^[A-Z][\w:.-]{2,99}$/, 'expected an id such as CVE-2024-6387');

/** A distribution's `os.id` and release, such as `debian:12`. */
const Release = z.string().regex(/^[a-z]{1,20}:[\d.]{1,10}$/);

/** One event of a version range, as in OSV. */
export const RangeEvent = z.union([
  z.strictObject({ introduced: word }),
  z.strictObject({ fixed: word }),
  z.strictObject({ last_affected: word }),
  z.strictObject({ limit: word }),
]);
export type RangeEvent = z.infer<typeof RangeEvent>;

/** From the most severe to the least. */
export const SEVERITIES = ['critical', 'high', 'medium', 'low', 'negligible'] as const;
export const Severity = z.enum(SEVERITIES);
export type Severity = z.infer<typeof Severity>;

export const highestSeverity = (given: readonly (Severity | null | undefined)[]): Severity | null =>
  SEVERITIES.find((severity) => given.includes(severity)) ?? null;

export const AffectedPackage = z.strictObject({
  release: Release,
  name: word,
  ranges: z.array(z.array(RangeEvent).max(1_000)).max(100),
  versions: z.array(word).max(10_000),
  severity: Severity.optional(),
  /** Its fixes need an Ubuntu Pro subscription. */
  needsPro: z.literal(true).optional(),
  /** The record is still valid, but no longer updated. */
  withdrawn: z.literal(true).optional(),
});
export type AffectedPackage = z.infer<typeof AffectedPackage>;

/** The parts of an OSV record that matching needs. A retracted record affects nothing. */
export const Advisory = z.strictObject({
  id: AdvisoryId,
  modified: z.int().min(0),
  cves: z.array(AdvisoryId).max(5_000),
  affected: z.array(AffectedPackage).max(5_000),
});
export type Advisory = z.infer<typeof Advisory>;

/** In order of precedence, for a host with several affected packages. */
export const VULNERABILITY_STATES = ['fix-available', 'no-fix', 'restart-needed'] as const;

export const Vulnerability = z.strictObject({
  id: z.string(),
  package: z.string(),
  installed: z.string(),
  fixed: z.string().nullable(),
  state: z.enum(VULNERABILITY_STATES),
  /** Null if no advisory rates it. */
  severity: Severity.nullable(),
  /** The fixed version needs an Ubuntu Pro subscription. */
  needsPro: z.boolean(),
  binaries: z.array(z.string()),
  /** An index into `hostGroups`. Thousands of findings can have the same hosts. */
  hostGroup: z.int(),
});
export type Vulnerability = z.infer<typeof Vulnerability>;

export const VulnerabilityReport = z.strictObject({
  findings: z.array(Vulnerability),
  hostGroups: z.array(z.array(HostName)),
  /** The hosts for which findings may be missing. */
  unknown: z.array(z.strictObject({ why: z.string(), hosts: z.array(HostName) })),
  /** The packages that the answer for one CVE assumes are unrelated to it. */
  warnings: z.array(z.string()).optional(),
});
export type VulnerabilityReport = z.infer<typeof VulnerabilityReport>;

export const vulnerabilityRoutes = {
  /** Lists the vulnerabilities of the matching hosts. */
  'vulnerabilities.list': answers(
    'view',
    z.strictObject({ where: z.string().max(4096), id: AdvisoryId.optional() }),
    VulnerabilityReport,
  ),
  /** Adds or updates advisories. The last call of a complete import has each release's newest time and count. */
  'advisories.import': answers(
    'admin',
    z.strictObject({
      advisories: z.array(Advisory).max(1_000),
      completes: z.record(Release, z.strictObject({ modified: z.int().min(0), count: z.int().min(0) })).optional(),
    }),
    // The releases that were not marked as up to date, because the import lacks most of their stored advisories.
    z.strictObject({ partial: z.array(z.string()) }),
  ),
} as const;
