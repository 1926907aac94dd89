import type { HostName, Json } from '@rolecall/protocol';
import { csv } from '@rolecall/protocol/csv';
import { showValue } from '@rolecall/protocol/show-value';
import { printable } from '../views/printable.ts';
import { table } from '../views/table.ts';
import type { Column } from './columns.ts';
import { namedHosts } from './named-hosts.ts';
import { compareValues } from './order.ts';

/** A host and its values, keyed by path. */
export interface Row {
  readonly host: HostName;
  readonly values: Readonly<Record<string, Json>>;
  /** The paths whose values the host could not read completely. */
  readonly incomplete?: readonly string[] | undefined;
}

export interface Group {
  readonly value: Json;
  readonly hosts: readonly HostName[];
}

/** Formats rows as a table with human-readable units, or as CSV with exact values. */
export function rowsText(rows: readonly Row[], columns: readonly Column[], isCsv: boolean): string {
  const cells = rows.map((row) => cellsOf(row, columns, isCsv));
  return isCsv ? csv([titlesOf(columns), ...cells]) : table(titlesOf(columns), cells);
}

export const titlesOf = (columns: readonly Column[]): readonly string[] => ['HOST', ...columns.map(({ name }) => name)];

export const cellsOf = (
  { host, values }: Row,
  columns: readonly Column[],
  isExact: boolean,
): readonly [HostName, ...string[]] => [
  host,
  ...columns.map(({ path, maxWidth }) =>
    isExact ? exact(values[path]) : shorten(showValue(values[path], path), maxWidth),
  ),
];

const shorten = (text: string, width = text.length): string =>
  text.length > width ? `${text.slice(0, width - 1)}…` : text;

/**
 * Formats a value without rounding, as JSON unless it is a string. Control characters are escaped so that the file is
 * safe to view in a terminal.
 */
const exact = (value: Json | undefined): string =>
  printable(value === undefined || value === null ? '' : typeof value === 'string' ? value : JSON.stringify(value));

/** Groups hosts by their value at `path`, largest group first. */
export function groupsOf(rows: readonly Row[], path: string): readonly Group[] {
  const groups = Map.groupBy(rows, ({ values }) => JSON.stringify(values[path] ?? null));
  return [...groups.values()]
    .map((group) => ({ value: group[0]?.values[path] ?? null, hosts: [...new Set(group.map(({ host }) => host))] }))
    .sort((a, b) => b.hosts.length - a.hosts.length || compareValues(a.value, b.value));
}

export function groupsText(groups: readonly Group[], by: Column, isCsv: boolean): string {
  const show = isCsv ? exact : showValue;
  const cells = groups.map(({ value, hosts }) => [show(value, by.path), `${hosts.length}`]);
  return isCsv ? csv([[by.name, 'HOSTS'], ...cells]) : table([by.name, 'HOSTS'], cells);
}

/** Like `groupsText`, but also lists the first few hosts of each group, to make outliers easy to find. */
export function namedGroupsText(groups: readonly Group[], by: Column, isCsv: boolean): string {
  const titles = [by.name, 'HOSTS', 'WHICH'];
  const cells = groups.map(({ value, hosts }) => [
    isCsv ? exact(value) : showValue(value, by.path),
    `${hosts.length}`,
    namedHosts(hosts, 4),
  ]);
  return isCsv ? csv([titles, ...cells]) : table(titles, cells);
}
