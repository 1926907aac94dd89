import { Advisory, RangeEvent } from '@rolecall/protocol/api/vulnerabilities';
import { z } from 'zod';

const ids = z.array(z.string()).nullish();

/** The fields of the OSV schema that affect matching. Minor versions may add others. */
const OsvRecord = z.object({
  schema_version: z.string().startsWith('1.').optional(),
  id: z.string(),
  modified: z.iso.datetime({ offset: true }),
  withdrawn: z.string().optional(),
  aliases: ids,
  upstream: ids,
  related: ids,
  affected: z
    .array(
      z.object({
        package: z.object({ ecosystem: z.string(), name: z.string() }).optional(),
        ranges: z.array(z.object({ type: z.string(), events: z.array(RangeEvent) })).nullish(),
        versions: ids,
      }),
    )
    .nullish(),
});

/** Variants such as FIPS and extended update support have their own version lines, so they do not match. */
const ECOSYSTEMS = {
  debian: /^Debian:(\d+)$/,
  ubuntu: /^Ubuntu:(?:Pro:)?(\d+\.\d+)(?::LTS)?$/,
  almalinux: /^AlmaLinux:(\d+)$/,
  rocky: /^Rocky Linux:(\d+)$/,
  rhel: /^Red Hat:enterprise_linux:(\d+)(?:$|[.:])/,
};

function releaseOf(ecosystem: string): string | undefined {
  const [id, pattern] = Object.entries(ECOSYSTEMS).find(([, candidate]) => candidate.test(ecosystem)) ?? [];
  return pattern && `${id}:${pattern.exec(ecosystem)?.[1]}`;
}

/** Converts an OSV record, and adds the ecosystems that it had to skip to `skipped`. Throws if it is invalid. */
export function parseOsv(json: unknown, skipped: Set<string>): Advisory {
  const record = OsvRecord.parse(json);
  const affected = (record.withdrawn ? [] : (record.affected ?? [])).flatMap((entry) => {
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
    // Records of unfixed packages list hundreds of versions that their range already covers.
    const coversAll = ranges.some((events) => JSON.stringify(events) === '[{"introduced":"0"}]');
    return [{ release, name: entry.package?.name, ranges, versions: coversAll ? [] : versions }];
  });
  const cvesIn = (names: readonly string[]): string[] => [
    ...new Set(names.flatMap((name) => /CVE-\d{4}-\d+$/.exec(name) ?? [])),
  ];
  const own = cvesIn([record.id, ...(record.aliases ?? []), ...(record.upstream ?? [])]);
  // Records from before `upstream` existed have their CVEs in `related`.
  const cves = own.length > 0 ? own : cvesIn(record.related ?? []);
  return Advisory.parse({ id: record.id, modified: Date.parse(record.modified), cves, affected });
}
