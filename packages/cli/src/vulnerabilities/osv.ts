import { Advisory, RangeEvent } from '@rolecall/protocol/api/vulnerabilities';
import { z } from 'zod';
import { severityOf } from './severity.ts';

const scores = z.array(z.object({ score: z.unknown().optional() })).nullish();
const ids = z.array(z.string()).nullish();

/** The fields of the OSV schema that affect matching. Minor versions may add others. */
const OsvRecord = z.object({
  schema_version: z.string().startsWith('1.').optional(),
  id: z.string(),
  modified: z.iso.datetime({ offset: true }),
  withdrawn: z.string().optional(),
  summary: z.string().nullish(),
  details: z.string().nullish(),
  severity: scores,
  aliases: ids,
  upstream: ids,
  related: ids,
  references: z.array(z.object({ type: z.string().optional(), url: z.string().optional() })).nullish(),
  affected: z
    .array(
      z.object({
        package: z.object({ ecosystem: z.string(), name: z.string() }).optional(),
        ranges: z.array(z.object({ type: z.string(), events: z.array(RangeEvent) })).nullish(),
        versions: ids,
        severity: scores,
        ecosystem_specific: z.record(z.string(), z.unknown()).nullish(),
      }),
    )
    .nullish(),
});

type OsvRecord = z.infer<typeof OsvRecord>;
type OsvEntry = NonNullable<OsvRecord['affected']>[number];

/** Variants such as FIPS and extended update support have their own version lines, so they do not match. */
const ECOSYSTEMS = {
  debian: /^Debian:(\d+)$/,
  ubuntu: /^Ubuntu:(?:Pro:)?(\d+\.\d+)(?::LTS)?$/,
  almalinux: /^AlmaLinux:(\d+)$/,
  rocky: /^Rocky Linux:(\d+)$/,
  rhel: /^Red Hat:enterprise_linux:(\d+)(?:$|[.:])/,
};

/** The RHEL family publishes errata for security fixes (SA), bug fixes (BA) and enhancements (EA). */
const ERRATUM = /^(?:AL|RH|RL)(?:SA|(?<routine>BA|EA))-/;

function releaseOf(ecosystem: string): string | undefined {
  const [id, pattern] = Object.entries(ECOSYSTEMS).find(([, candidate]) => candidate.test(ecosystem)) ?? [];
  return pattern && `${id}:${pattern.exec(ecosystem)?.[1]}`;
}

const cvesIn = (names: readonly string[]): string[] => [
  ...new Set(names.flatMap((name) => /CVE-\d{4}-\d+$/.exec(name) ?? [])),
];

function cvesOf({ id, aliases, upstream, related, references }: OsvRecord): readonly string[] {
  const own = cvesIn([id, ...(aliases ?? []), ...(upstream ?? [])]);
  // Some errata name a CVE that they fix only in a link.
  const reports = ERRATUM.test(id) ? (references ?? []).filter(({ type }) => type === 'REPORT') : [];
  // Records from before `upstream` existed have their CVEs in `related`.
  return cvesIn([...(own.length > 0 ? own : (related ?? [])), ...reports.map(({ url = '' }) => url)]);
}

/** Canonical also withdraws CVE records that it merely stops updating. Only their text shows a real rejection. */
const isRetracted = ({ id, withdrawn, details }: OsvRecord): boolean =>
  id.startsWith('UBUNTU-CVE-') ? /^\s*(\*\* REJECT \*\*|Rejected reason:)/i.test(details ?? '') : Boolean(withdrawn);

function annotationsOf(record: OsvRecord, entry: OsvEntry) {
  const { ubuntu_priority, urgency, availability } = entry.ecosystem_specific ?? {};
  const given = [...(entry.severity ?? []), ...(record.severity ?? [])].map(({ score }) => score);
  // The summary of an erratum can start with its rating, as in "Important: openssl security update".
  const severity = severityOf([ubuntu_priority, urgency, ...given, record.summary?.split(':')[0]]);
  const needsPro =
    typeof availability === 'string'
      ? availability.includes('Ubuntu Pro')
      : entry.package?.ecosystem.startsWith('Ubuntu:Pro:');
  return { ...(severity && { severity }), ...(needsPro && { needsPro }), ...(record.withdrawn && { withdrawn: true }) };
}

/** Converts an OSV record, and adds the ecosystems that it had to skip to `skipped`. Throws if it is invalid. */
export function parseOsv(json: unknown, skipped: Set<string>): Advisory {
  const record = OsvRecord.parse(json);
  const cves = cvesOf(record);
  const isRoutine = cves.length === 0 && ERRATUM.exec(record.id)?.groups?.routine !== undefined;
  // Ubuntu's live patch notices list CVEs that affect only some of their kernels.
  const affected = (
    isRetracted(record) || record.id.startsWith('LSN-') || isRoutine ? [] : (record.affected ?? [])
  ).flatMap((entry) => {
    const release = releaseOf(entry.package?.ecosystem ?? '');
    if (release === undefined) {
      skipped.add(entry.package?.ecosystem ?? '(none)');
      return [];
    }
    const ranges = (entry.ranges ?? []).filter(({ type }) => type === 'ECOSYSTEM').map(({ events }) => events);
    const versions = entry.versions ?? [];
    if (
      ranges.length + versions.length === 0 ||
      ranges.some((events) => !events.some((event) => 'introduced' in event))
    )
      throw new Error(`${record.id} has no usable version range for ${entry.package?.name}`);
    // Ubuntu's records, and records of unfixed packages, list hundreds of versions that their range already covers.
    const coversAll = ranges.some(
      (events) => release.startsWith('ubuntu:') || JSON.stringify(events) === '[{"introduced":"0"}]',
    );
    return [
      {
        release,
        name: entry.package?.name,
        ranges,
        versions: coversAll ? [] : versions,
        ...annotationsOf(record, entry),
      },
    ];
  });
  return Advisory.parse({ id: record.id, modified: Date.parse(record.modified), cves, affected });
}
