import { showTime } from '@rolecall/protocol/show-value';
import type { Client } from '../client/client.ts';
import type { Row } from './rows-text.ts';

/** When the facts are looked at: now, as they were at a time, or only those that changed since one. In milliseconds since 1970. */
export type When = { readonly at: number } | { readonly changedSince: number } | undefined;

/** Where a row has the time of its last change. */
export const CHANGED = { name: 'changed', path: 'changed.at' };

const MAX_NAMES = 5;

export interface FoundStored {
  readonly hosts: readonly Row[];
  /** Of so many hosts the controller cannot say. */
  readonly unknown: number;
  /** Whether a host that fits could not read all of the selected values. */
  readonly isIncomplete?: boolean;
  /** What a person has to know beside the answer. */
  readonly note: string;
}

/** Asks the controller for the hosts that fit, and for what they have at some paths; a change counts only at those that are `shown`. */
export async function findStored(
  client: Client,
  where: string,
  { paths, shown }: { readonly paths: readonly string[]; readonly shown: readonly string[] },
  when: When,
): Promise<FoundStored> {
  const select = [...new Set(paths)].filter((path) => path !== CHANGED.path);
  if (when === undefined) {
    const rows = await client.call('query', { where, select, withUnknown: true });
    const unknown = rows.filter((row) => row.unknown).map(({ host }) => host);
    const why = `a fact in the query is missing or cannot be compared on ${listed(unknown)}. See: controller facts ${unknown[0]}`;
    const partial = rows.filter((row) => row.incomplete !== undefined);
    const missing = new Set(partial.flatMap((row) => row.incomplete ?? []));
    const gaps = `Values of ${[...missing].join(', ')} are unknown or incomplete on ${listed(partial.map(({ host }) => host))}.\n`;
    return {
      hosts: rows.filter((row) => !row.unknown),
      unknown: unknown.length,
      isIncomplete: partial.length > 0,
      note: `${partial.length > 0 ? gaps : ''}${noteOf(unknown.length, why)}`,
    };
  }
  if ('at' in when) {
    const { hosts, unknown } = await client.call('query.at', { where, select, at: when.at });
    return {
      hosts,
      unknown,
      note: noteOf(unknown, `the history does not reach back to ${showTime(when.at)}, or a fact was unknown then`),
    };
  }
  const { hosts, unknown } = await client.call('query.changed', {
    where,
    select,
    about: [...new Set(shown)],
    since: when.changedSince,
  });
  const rows = hosts.map(({ host, changed, values }) => ({ host, values: { ...values, [CHANGED.path]: changed } }));
  const why = `the history shows no change, and does not reach back to ${showTime(when.changedSince)}, or a fact is unknown`;
  return { hosts: rows, unknown, note: noteOf(unknown, why) };
}

const listed = (hosts: readonly string[]): string =>
  `${hosts.slice(0, MAX_NAMES).join(', ')}${hosts.length > MAX_NAMES ? ', …' : ''}`;

const noteOf = (unknown: number, why: string): string =>
  unknown === 0 ? '' : `${unknown} ${unknown === 1 ? 'host is' : 'hosts are'} unknown: ${why}\n`;
