import { cvesIn } from '@rolecall/protocol/query-warnings';
import { showTime } from '@rolecall/protocol/show-value';
import type { Client } from '../client/client.ts';
import { pasteable } from '../hints/pasteable.ts';
import type { Row } from './rows-text.ts';

/**
 * Selects facts as of a past time, facts that changed since a time, or (if undefined) current facts. Times are in
 * milliseconds since the epoch.
 */
export type When = { readonly at: number } | { readonly changedSince: number } | undefined;

/** Column for the time of a row's last change. */
export const CHANGED = { name: 'changed', path: 'changed.at' };

const MAX_NAMES = 5;

export interface FoundStored {
  readonly hosts: readonly Row[];
  /** Number of hosts that may or may not match. */
  readonly unknown: number;
  /** Whether any matching host could not read all of the selected values. */
  readonly isIncomplete?: boolean;
  /** Caveats to show alongside the result. */
  readonly note: string;
}

/**
 * Queries the matching hosts and their values at `paths`. With `changedSince`, only changes to the `shown` paths or to
 * facts in the expression count.
 */
export async function findStored(
  client: Client,
  where: string,
  {
    paths,
    shown,
    withMentioned,
  }: { readonly paths: readonly string[]; readonly shown: readonly string[]; readonly withMentioned?: boolean },
  when: When,
): Promise<FoundStored> {
  const select = [...new Set(paths)].filter((path) => path !== CHANGED.path);
  if (when === undefined) {
    const ask = (more = {}) => client.call('query', { where, select, withUnknown: true, ...more });
    // Older controllers reject the option. Any other error occurs again.
    const rows = await (withMentioned ? ask({ withMentioned }).catch(() => ask()) : ask());
    const unknown = rows.filter((row) => row.unknown).map(({ host }) => host);
    const [cve] = cvesIn(where);
    const command = cve === undefined ? `facts ${unknown[0]}` : `vulnerabilities ${cve}`;
    const reason = pasteable(
      `a fact in the query is missing or cannot be compared on ${formatHostList(unknown)}. See: controller ${command}`,
    );
    const partial = rows.filter((row) => row.incomplete !== undefined);
    const missing = new Set(partial.flatMap((row) => row.incomplete ?? []));
    const gaps = `Values of ${[...missing].join(', ')} are unknown or incomplete on ${formatHostList(partial.map(({ host }) => host))}.\n`;
    return {
      hosts: rows.filter((row) => !row.unknown),
      unknown: unknown.length,
      isIncomplete: partial.length > 0,
      note: `${partial.length > 0 ? gaps : ''}${noteOf(unknown.length, reason)}`,
    };
  }
  if ('at' in when) {
    const { hosts, unknown } = await client.call('query.at', { where, select, at: when.at });
    return {
      hosts,
      unknown,
      note: noteOf(unknown, `the history does not go back to ${showTime(when.at)}, or a fact was unknown at that time`),
    };
  }
  const { hosts, unknown } = await client.call('query.changed', {
    where,
    select,
    about: [...new Set(shown)],
    since: when.changedSince,
  });
  const rows = hosts.map(({ host, changed, values }) => ({ host, values: { ...values, [CHANGED.path]: changed } }));
  const reason = `no change is recorded, but the history does not go back to ${showTime(when.changedSince)}, or a fact is unknown`;
  return { hosts: rows, unknown, note: noteOf(unknown, reason) };
}

const formatHostList = (hosts: readonly string[]): string =>
  `${hosts.slice(0, MAX_NAMES).join(', ')}${hosts.length > MAX_NAMES ? ', …' : ''}`;

const noteOf = (unknown: number, reason: string): string =>
  unknown === 0 ? '' : `the result is unknown for ${unknown} ${unknown === 1 ? 'host' : 'hosts'}: ${reason}\n`;
