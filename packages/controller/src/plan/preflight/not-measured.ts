import type { HostName, MeasuredHost } from '@rolecall/protocol';
import { type Found, hostsOf, type PlacedUse, type Subject, usesOn } from './subject.ts';

/** Returns a single warning for all hosts that could not be measured. Reporting nothing would look like a pass. */
export const notMeasured = (what: string, hosts: readonly HostName[], todo: string): Found[] =>
  hosts.length === 0
    ? []
    : [
        {
          code: 'not_measured',
          severity: 'warning',
          host: hosts.length === 1 ? (hosts[0] ?? null) : null,
          what,
          measured: hosts.length === 1 ? 'not measured' : `not measured on ${shortList(hosts)}`,
          wanted: 'measured',
          todo,
        },
      ];

/** Warns about hosts that lack a fact that one of their uses has a requirement for. `checkHosts` reports hosts without any facts. */
export function missingFact(
  subject: Subject,
  what: string,
  isMissing: (known: MeasuredHost, use: PlacedUse) => boolean,
): Found[] {
  const hosts = hostsOf(subject).flatMap(([host, known]) =>
    known?.facts && usesOn(subject, host).some((use) => isMissing(known, use)) ? [host] : [],
  );
  return notMeasured(
    what,
    hosts,
    `check the ${what} by hand, because the facts do not show whether the requirement is met`,
  );
}

const MAX_SHOWN = 6;

/** Lists the first few names and counts the rest. */
export const shortList = (names: readonly string[]): string =>
  names.length <= MAX_SHOWN
    ? names.join(', ')
    : `${names.slice(0, MAX_SHOWN).join(', ')} and ${names.length - MAX_SHOWN} more`;
