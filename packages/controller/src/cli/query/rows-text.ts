import type { HostName, Json } from '@rolecall/protocol';
import { csv } from '@rolecall/protocol/csv';
import { showValue } from '@rolecall/protocol/show-value';
import { printable } from '../views/printable.ts';
import { table } from '../views/table.ts';
import type { Column } from './columns.ts';
import { namedHosts } from './named-hosts.ts';
import { orderOf } from './order.ts';

/** A host with values by their paths. */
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

/** A line for each row, under titles: with units for people, exact for a spreadsheet. */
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
  ...columns.map(({ path }) => (isExact ? exact(values[path]) : showValue(values[path], path))),
];

/** A value as it is; of what is no text its JSON. Whoever looks at a file of these in a terminal is safe as well. */
const exact = (value: Json | undefined): string =>
  printable(value === undefined || value === null ? '-' : typeof value === 'string' ? value : JSON.stringify(value));

/** Hosts by the value that they have at a path, the largest group first. */
export function groupsOf(rows: readonly Row[], path: string): readonly Group[] {
  const groups = Map.groupBy(rows, ({ values }) => JSON.stringify(values[path] ?? null));
  return [...groups.values()]
    .map((same) => ({ value: same[0]?.values[path] ?? null, hosts: [...new Set(same.map(({ host }) => host))] }))
    .sort((a, b) => b.hosts.length - a.hosts.length || orderOf(a.value, b.value));
}

export function groupsText(groups: readonly Group[], by: Column, isCsv: boolean): string {
  const show = isCsv ? exact : showValue;
  const cells = groups.map(({ value, hosts }) => [show(value, by.path), `${hosts.length}`]);
  return isCsv ? csv([[by.name, 'HOSTS'], ...cells]) : table([by.name, 'HOSTS'], cells);
}

/** The same with the first hosts of each group, for somebody who looks for the one that differs. */
export function namedGroupsText(groups: readonly Group[], by: Column, isCsv: boolean): string {
  const titles = [by.name, 'HOSTS', 'WHICH'];
  const cells = groups.map(({ value, hosts }) => [
    isCsv ? exact(value) : showValue(value, by.path),
    `${hosts.length}`,
    namedHosts(hosts, 4),
  ]);
  return isCsv ? csv([titles, ...cells]) : table(titles, cells);
}
