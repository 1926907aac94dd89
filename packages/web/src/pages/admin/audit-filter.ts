import type { Input, Output } from '@rolecall/protocol';
import { csv } from '@rolecall/protocol/csv';

export type AuditEntry = Output<'audit.list'>[number];

/** Filter values as stored in the URL. */
export interface Filter {
  readonly who: string;
  readonly did: string;
  readonly about: string;
  /** Local dates such as `2026-12-24`. `until` is inclusive. */
  readonly since: string;
  readonly until: string;
}

/** Converts the filter to the input of `audit.list`. */
export function toAuditQuery({ who, did, about, since, until }: Filter): Omit<Input<'audit.list'>, 'limit'> {
  const [from, to] = [startOf(since, 0), startOf(until, 1)];
  return {
    ...(who === '' ? {} : { operator: who }),
    ...(did === '' ? {} : { verb: did }),
    ...(about === '' ? {} : { subject: about }),
    ...(from === undefined ? {} : { since: from }),
    ...(to === undefined ? {} : { until: to - 1 }),
  };
}

/** Returns local midnight of `day` plus `offsetDays`, or undefined if it is not a date. */
function startOf(day: string, offsetDays: number): number | undefined {
  const [, year, month, date] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(day) ?? [];
  return year === undefined
    ? undefined
    : new Date(Number(year), Number(month) - 1, Number(date) + offsetDays).getTime();
}

/** Formats audit entries as CSV, with sortable timestamps. */
export const asCsv = (entries: readonly AuditEntry[]): string =>
  csv([
    ['row', 'at', 'who', 'did', 'what', 'hash'],
    ...entries.map(({ seq, at, operator, verb, subject, hash }) => {
      return [String(seq), new Date(at).toISOString(), operator, verb, subject, hash];
    }),
  ]);
