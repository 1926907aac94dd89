import type { Client } from '../client/client.ts';
import { type Column, pathOf, underNames } from './columns.ts';
import { CHANGED, type FoundStored, findStored, type When } from './find-stored.ts';
import { orderOf } from './order.ts';
import { groupsOf, groupsText, rowsText } from './rows-text.ts';

/** How an answer is shown. */
export interface Wanted {
  readonly columns: readonly Column[];
  readonly count?: true;
  readonly csv?: true;
  readonly json?: true;
  readonly groupBy?: string;
  readonly sort?: string;
}

/** An answer, and what a person has to know beside it. */
export interface Shown {
  readonly text: string;
  readonly note: string;
  /** The number of hosts that may or may not fit. */
  readonly unknown: number;
  /** Whether some of the shown values are unknown. */
  readonly isIncomplete?: true;
}

/** What the stored facts say, as text. */
export async function showStored(client: Client, where: string, wanted: Wanted, when?: When): Promise<Shown> {
  const { groupBy, sort } = wanted;
  const isChanged = when !== undefined && 'changedSince' in when;
  const columns = isChanged ? [CHANGED, ...wanted.columns] : wanted.columns;
  const [by, order] = [groupBy, sort].map((name) => (name === undefined ? undefined : pathOf(columns, name)));
  const paths = [...columns.map(({ path }) => path), by, order].filter((path) => path !== undefined);
  const shown = wanted.columns.map(({ path }) => path);
  const found = await findStored(client, where, { paths, shown }, when);
  const result = format(found, { where, when, columns, by, order }, wanted);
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
  wanted: Wanted,
): Shown {
  const { groupBy, csv = false } = wanted;
  const hosts = order === undefined ? found : found.toSorted((a, b) => orderOf(a.values[order], b.values[order]));
  if (wanted.count === true) return { text: `${hosts.length}\n`, note, unknown };
  const others = when === undefined && unknown === 0 ? {} : { ...when, unknown };
  if (by !== undefined && groupBy !== undefined) {
    const groups = groupsOf(hosts, by);
    return wanted.json === true
      ? document({ schema: 'rolecall/query-groups/1', where, by: groupBy, groups, ...others }, unknown)
      : { text: groupsText(groups, { name: groupBy, path: by }, csv), note, unknown };
  }
  if (wanted.json !== true)
    return {
      text: rowsText(hosts, columns, csv),
      note: `${hosts.length === 0 ? 'no host fits\n' : ''}${note}`,
      unknown,
    };
  const named = hosts.map(({ host, values, incomplete }) => ({
    host,
    values: underNames(values, columns),
    incomplete,
  }));
  return document({ schema: 'rolecall/query/1', where, hosts: named, ...others }, unknown);
}

const document = (content: object, unknown: number): Shown => ({
  text: `${JSON.stringify(content)}\n`,
  note: '',
  unknown,
});
