import { BYTES_IN } from '@rolecall/protocol';
import { MILLISECONDS_IN, parseDuration } from '@rolecall/protocol/duration';
import { z } from 'zod';

const unitsOf = <T extends Record<string, number>>(table: T) =>
  Object.keys(table) as unknown as readonly [keyof T & string, ...(keyof T & string)[]];

const parseSize = (text: string): number => {
  const table: Readonly<Record<string, number>> = BYTES_IN;
  const [, amount, unit] = /^([0-9.]+)([A-Za-z]+)$/.exec(text) ?? [];
  return Math.round(Number(amount) * (table[unit ?? ''] ?? Number.NaN));
};

/** A size with a unit (`'256MiB'`, `'1.5GB'`), or a number of bytes. */
export type Size = number | `${number}${keyof typeof BYTES_IN}`;
/** A duration with a unit (`'5s'`, `'10min'`, `'15d'`), or a number of milliseconds. */
export type Duration = number | `${number}${keyof typeof MILLISECONDS_IN}`;

export const bytesOf = (size: Size): number => (typeof size === 'number' ? size : parseSize(size));

const measure = <T extends Record<string, number>>(
  table: T,
  parse: (text: string) => number | undefined,
  example: string,
) =>
  z
    .union([z.number(), z.templateLiteral([z.number(), z.enum(unitsOf(table))])], {
      error: `expected a number or a string like ${example}`,
    })
    .transform((value) => (typeof value === 'number' ? value : (parse(value) ?? Number.NaN)))
    .pipe(z.int({ error: `expected a number or a string like ${example}` }).min(0));

/**
 * Schema for a size parameter, parsed to bytes.
 *
 * @example
 *   z.object({ memory: bytes.prefault('256MiB') })
 */
export const bytes = measure(BYTES_IN, parseSize, "'256MiB'");

/** Formats a duration as an integer with a unit, as Go programs expect: `15s`, `1500ms`. */
export const spanText = (ms: number): string => (ms % 1_000 === 0 ? `${ms / 1_000}s` : `${ms}ms`);

/**
 * Schema for a duration parameter, parsed to milliseconds.
 *
 * @example
 *   z.object({ timeout: duration.prefault('5s') })
 */
export const duration = measure(MILLISECONDS_IN, parseDuration, "'5s'");
