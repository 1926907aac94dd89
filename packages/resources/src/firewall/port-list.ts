import type { DiagnosticText } from '@rolecall/protocol/diagnostic';
import type { Transport } from './netfilter/model.ts';
import { mergeRanges, type PortRange } from './netfilter/ranges.ts';

export interface Ports {
  readonly transport: Transport;
  readonly ports: PortRange;
}

/** Maximum number of ranges to list, so that a warning stays within its length limit. */
const MAX_LISTED = 12;

/** Ports for use in a sentence. */
export interface PortList {
  /** For example `port 80` or `ports 80, 9000-9002/udp`. */
  readonly text: string;
  readonly isPlural: boolean;
  readonly pronoun: 'it' | 'them';
}

function portList(entries: readonly Ports[]): PortList {
  const names = (['tcp', 'udp'] as const).flatMap((transport) =>
    mergeRanges(entries.filter((entry) => entry.transport === transport).map(({ ports }) => ports)).map(
      ([first, last]) => `${first}${last > first ? `-${last}` : ''}${transport === 'udp' ? '/udp' : ''}`,
    ),
  );
  const isPlural = names.length > 1 || names.some((name) => name.includes('-'));
  const more = names.length > MAX_LISTED ? ` and ${names.length - MAX_LISTED} more` : '';
  const text = `${isPlural ? 'ports' : 'port'} ${names.slice(0, MAX_LISTED).join(', ')}${more}`;
  return { text, isPlural, pronoun: isPlural ? 'them' : 'it' };
}

/** Describes ports with one warning for each group of entries that have the same key. */
export const describeGroups = <Entry extends Ports>(
  entries: readonly Entry[],
  keyOf: (entry: Entry) => string,
  describe: (list: PortList, first: Entry) => DiagnosticText,
): readonly DiagnosticText[] =>
  [...Map.groupBy(entries, keyOf).values()].map((group) => describe(portList(group), group[0] as Entry));
