import type { HostWithValues, Json } from '@rolecall/protocol';
import { csv } from '@rolecall/protocol/csv';
import { printable } from '@rolecall/protocol/printable';
import { type Column, STANDARD_COLUMNS, textOf } from './columns.ts';

/** Formats the hosts as CSV with the given columns. */
export const asCsv = (hosts: readonly HostWithValues[], columns: readonly Column[]): string =>
  csv([
    columns.map(({ title }) => title),
    ...hosts.map((host) => columns.map((column) => printable(textOf(exportValue(column, host))))),
  ]);

/** Scripts look up a fact by its path, even if a standard column shows it. */
const fieldOf = ({ key, path, isTotal }: Column): string =>
  path === undefined || isTotal || STANDARD_COLUMNS.some((column) => column.key === path) ? key : path;

/** Formats the hosts as JSON, preserving value types. Scripts rely on the standard fields, so hidden ones are included. */
export const asJson = (hosts: readonly HostWithValues[], columns: readonly Column[]): string =>
  `${JSON.stringify(
    hosts.map((host) =>
      Object.fromEntries(
        [...columns, ...STANDARD_COLUMNS].map((column) => [
          fieldOf(column),
          column.key === 'labels' ? host.labels : exportValue(column, host),
        ]),
      ),
    ),
    null,
    2,
  )}\n`;

function exportValue(column: Column, host: HostWithValues): Json {
  const value = column.valueOf(host);
  return column.isTime && typeof value === 'number' ? new Date(value).toISOString() : value;
}
