import type { Diagnostic } from '@rolecall/protocol/diagnostic-list';

const COUNT = /\d+/g;

/** Warnings with the same shape differ only in their counts. */
const shapeOf = ({ subject, message, accepted }: Diagnostic): string =>
  JSON.stringify([subject, accepted, message.replace(/\d+ (connection|host)s?|\d+/g, '$1')]);

function withRanges(first: Diagnostic, alike: readonly Diagnostic[]): Diagnostic {
  const counts = alike.map(({ message }) => (message.match(COUNT) ?? []).map(Number));
  let position = 0;
  const message = first.message.replace(/\d+(?: (connection|host)s?)?/g, (_, noun: string | undefined) => {
    const values = counts.map((row) => row[position] ?? 0).toSorted((a, b) => a - b);
    position++;
    const range = values[0] === values.at(-1) ? `${values[0]}` : `${values[0]} to ${values.at(-1)}`;
    return noun === undefined ? range : `${range} ${noun}${range === '1' ? '' : 's'}`;
  });
  return { ...first, message, hosts: alike.flatMap(({ hosts }) => hosts) };
}

/**
 * Every host counts its own connections, so a restart would take a warning for each. This joins them, as in
 * `restarting it closes 4 to 9 connections from 2 hosts (db-[1-3])`.
 */
export function joinConnectionCounts(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const groups = Map.groupBy(diagnostics, (it) => (it.code === 'connections_closed' ? shapeOf(it) : it));
  return [...groups.values()].flatMap((alike) =>
    alike[0] === undefined || alike.length === 1 ? alike : withRanges(alike[0], alike),
  );
}
