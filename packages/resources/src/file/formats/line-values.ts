import type { Json } from '@rolecall/protocol';
import { ResourceError } from '../../contract/error.ts';

/** Returns true if the value is valid in a line-based format: a string or a list of strings. */
export const isLineValue = (value: unknown): value is string | readonly string[] =>
  typeof value === 'string' || (Array.isArray(value) && value.every((item) => typeof item === 'string'));

/** Returns a key's values, one per line. */
export function lineValues(key: string, value: Json): readonly string[] {
  if (isLineValue(value)) return typeof value === 'string' ? [value] : value;
  throw new ResourceError('bad_value', `the value of the key ${key} must be a string or a list of strings.`);
}

/** Unwraps a single value for display. */
export const oneOrMore = (values: readonly string[]): string | string[] => {
  const [first, ...rest] = values;
  return first !== undefined && rest.length === 0 ? first : [...values];
};
