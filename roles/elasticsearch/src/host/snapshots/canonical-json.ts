import { isObject } from '../api/decode.ts';

/** Returns JSON with sorted keys, in which numbers and booleans are strings, as in the server's own settings. */
export const canonicalJson = (root: unknown): string =>
  JSON.stringify(root, (_key, value: unknown) => {
    if (typeof value === 'number' || typeof value === 'boolean') return String(value);
    if (!isObject(value)) return value;
    const entries: [string, unknown][] = value instanceof Map ? [...value] : Object.entries(value);
    return Object.fromEntries(entries.sort(([left], [right]) => (left < right ? -1 : 1)));
  });
