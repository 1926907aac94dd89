import type { Client } from '../client/client.ts';
import { type Column, keyByColumnName, pathOf } from './columns.ts';
import { CHANGED, type FoundStored, findStored, type When } from './find-stored.ts';
import { compareValues } from './order.ts';
import { groupsOf, groupsText, rowsText } from './rows-text.ts';

/** A list such as `services.running` would fill the screen. */
const MENTIONED_WIDTH = 50;

/** Output options for a query. */
export interface QueryOutputOptions {
  readonly columns: readonly Column[];
  readonly count?: true;
  readonly csv?: true;
  readonly json?: true;
  readonly groupBy?: string;
  readonly sort?: string;
  /** Shows the facts that the expression mentions, unless there are `columns`. */
  readonly showsMentioned?: boolean;
}

/** A formatted query result, and any caveats to show with it. */
export interface FormattedResult {
  readonly text: string;
  readonly note: string;
  /** Number of hosts that may or may not match. */
  readonly unknown: number;
  /** Whether some of the shown values are unknown. */
  readonly isIncomplete?: true;
}

/** Queries the stored facts and formats the result. */
export async function showStored(
  client: Client,
  where: string,
  options: QueryOutputOptions,
  when?: When,
): Promise<FormattedResult> {
  const { groupBy, sort } = options;
  const isChanged = when !== undefined && 'changedSince' in when;
  const columns = isChanged ? [CHANGED, ...options.columns] : options.columns;
  const [by, order] = [groupBy, sort].map((name) => (name === undefined ? undefined : pathOf(columns, name)));
  const paths = [...columns.map(({ path }) => path), by, order].filter((path) => path !== undefined);
  const shown = options.columns.map(({ path }) => path);
  const withMentioned = options.showsMentioned === true && columns.length === 0 && by === undefined;
  const found = await findStored(client, where, { paths, shown, withMentioned }, when);
  const mentioned = Object.keys(found.hosts[0]?.values ?? {}).map((path) => ({
    name: path,
    path,
    maxWidth: MENTIONED_WIDTH,
  }));
  const result = format(found, { where, when, columns: withMentioned ? mentioned : columns, by, order }, options);
  return found.isIncomplete === true ? { ...result, note: found.note, isIncomplete: true } : result;
}

interface Layout {
  readonly where: string;
  readonly when: When;
  readonly columns: readonly Column[];
  /** The paths to group and to sort by. */
  readonly by: string | undefined;
  readonly order: string | undefined;
}

function format(
  { hosts: found, unknown, note }: FoundStored,
  { where, when, columns, by, order }: Layout,
  options: QueryOutputOptions,
): FormattedResult {
  const { groupBy, csv = false } = options;
  const hosts = order === undefined ? found : found.toSorted((a, b) => compareValues(a.values[order], b.values[order]));
  if (options.count === true) return { text: `${hosts.length}\n`, note, unknown };
  const others = when === undefined && unknown === 0 ? {} : { ...when, unknown };
  if (by !== undefined && groupBy !== undefined) {
    const groups = groupsOf(hosts, by);
    return options.json === true
      ? document({ schema: 'rolecall/query-groups/1', where, by: groupBy, groups, ...others }, unknown)
      : { text: groupsText(groups, { name: groupBy, path: by }, csv), note, unknown };
  }
  if (options.json !== true)
    return {
      text: rowsText(hosts, columns, csv),
      note: `${hosts.length === 0 ? 'No hosts match.\n' : ''}${note}`,
      unknown,
    };
  const named = hosts.map(({ host, values, incomplete }) => ({
    host,
    values: keyByColumnName(values, columns),
    incomplete,
  }));
  return document({ schema: 'rolecall/query/1', where, hosts: named, ...others }, unknown);
}

const document = (content: object, unknown: number): FormattedResult => ({
  text: `${JSON.stringify(content)}\n`,
  note: '',
  unknown,
});
