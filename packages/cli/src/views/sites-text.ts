import type { FollowedSite, SiteRow } from '@rolecall/protocol';
import { since } from '@rolecall/protocol/since';
import { printable } from './printable.ts';
import { table } from './table.ts';

export interface Sites {
  readonly followed: readonly FollowedSite[];
  readonly applied: readonly SiteRow[];
}

/** Formats the followed branches, and then the sites that are applied without being followed. */
export function sitesText({ followed, applied }: Sites): string {
  const others = applied.filter(({ site }) => !followed.some((it) => it.site === site));
  const branches =
    table(['NAME', 'REPOSITORY', 'BRANCH', 'COMMIT', 'STATE', 'RUN'], followed.map(followedRow)) +
    followed.flatMap(errorLines).join('');
  const sites = table(['SITE', 'LAST RUN', 'STARTED', 'OPERATOR', 'OUTCOME', 'DRIFT'], others.map(appliedRow));
  const tables = [...(followed.length > 0 ? [branches] : []), ...(others.length > 0 ? [sites] : [])];
  return tables.join('\n') || 'No site is applied or followed.\n';
}

function appliedRow({ site, applied, failed, drift }: SiteRow): string[] {
  // A later run that succeeded may not have covered the hosts that failed.
  const unresolved = failed === undefined || failed.run === applied?.run ? '' : ` (${failed.run} failed)`;
  return [
    site,
    applied?.run ?? '',
    applied === null ? '' : `${since(applied.started)} ago`,
    applied?.operator ?? '',
    `${applied === null ? '' : (applied.outcome ?? 'running')}${unresolved}`,
    drift?.is ?? '',
  ];
}

const followedRow = ({ name, url, branch, head, fetchError, paused }: FollowedSite): string[] => [
  name,
  url,
  branch,
  head?.commit.slice(0, 12) ?? '',
  paused ? 'paused' : fetchError === undefined ? (head?.state ?? 'fetching') : 'fetch-failed',
  head?.run ?? head?.plan ?? '',
];

const errorLines = ({ name, fetchError, head }: FollowedSite): string[] =>
  [fetchError, head?.error, head?.why].flatMap((error) =>
    error === undefined ? [] : `${name}: ${printable(error)}\n`,
  );
