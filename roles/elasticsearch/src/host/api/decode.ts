import { tryParseJson } from '../../json.ts';
import { ReplyError } from './errors.ts';

/** Checks the type of a JSON value. `at` names the value in errors. */
export type Decoder<T> = (value: unknown, at: string) => T;
export type Decoded<D> = D extends Decoder<infer T> ? T : never;

function reject(value: unknown, at: string, expected: string): never {
  throw new ReplyError(`${at} is ${value === undefined ? 'missing' : `not ${expected}`}`);
}

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const anything: Decoder<unknown> = (value) => value;

export const text: Decoder<string> = (value, at) => (typeof value === 'string' ? value : reject(value, at, 'a string'));

/** Also accepts a string, as in settings and backups. Rejects a number that has lost precision. */
export const integer: Decoder<number> = (value, at) =>
  /^-?\d+$/.test(String(value)) && Number.isSafeInteger(Number(value))
    ? Number(value)
    : reject(value, at, 'an integer');

/** Also accepts a string, as in settings and backups. */
export const flag: Decoder<boolean> = (value, at) =>
  /^(true|false)$/.test(String(value)) ? String(value) === 'true' : reject(value, at, 'a boolean');

export const optional =
  <T>(decode: Decoder<T>): Decoder<T | undefined> =>
  (value, at) =>
    value === undefined || value === null ? undefined : decode(value, at);

export const listOf =
  <T>(decode: Decoder<T>): Decoder<readonly T[]> =>
  (value, at) =>
    Array.isArray(value) ? value.map((item, index) => decode(item, `${at}[${index}]`)) : reject(value, at, 'an array');

export const firstOf =
  <T>(decode: Decoder<T>): Decoder<T> =>
  (value, at) =>
    decode(listOf(anything)(value, at)[0], `${at}[0]`);

/** Returns a map that is sorted by key. A plain object would seem to have an index called "constructor". */
export const mapOf =
  <T>(decode: Decoder<T>): Decoder<ReadonlyMap<string, T>> =>
  (value, at) => {
    if (!isObject(value)) return reject(value, at, 'an object');
    const keys = Object.keys(value).sort();
    return new Map(keys.map((key) => [key, decode(value[key], `${at}.${key}`)]));
  };

export const shape =
  <T extends object>(fields: { readonly [Key in keyof T]: Decoder<T[Key]> }): Decoder<T> =>
  (value, at) => {
    if (!isObject(value)) return reject(value, at, 'an object');
    const entries = Object.entries<Decoder<unknown>>(fields);
    return Object.fromEntries(entries.map(([key, decode]) => [key, decode(value[key], `${at}.${key}`)])) as T;
  };

/** Decodes the value at a dotted path. If a parent is missing, so is the value. */
export const field =
  <T>(path: string, decode: Decoder<T>): Decoder<T> =>
  (value, at) => {
    const child = (parent: unknown, key: string) =>
      parent === undefined || isObject(parent) ? parent?.[key] : reject(parent, at, 'an object');
    return decode(path.split('.').reduce(child, value), `${at}.${path}`);
  };

/** For a list that the server omits if it is empty, as it always does with `filter_path`. */
export const listOrEmpty =
  <T>(decode: Decoder<T>): Decoder<readonly T[]> =>
  (value, at) =>
    listOf(decode)(value ?? [], at);

/** Like `listOrEmpty`, for an object. */
export const mapOrEmpty =
  <T>(decode: Decoder<T>): Decoder<ReadonlyMap<string, T>> =>
  (value, at) =>
    mapOf(decode)(value ?? {}, at);

/** `source` names the text in errors. */
export function decodeJson<T>(json: string | Buffer, decode: Decoder<T>, source: string): T {
  const value = tryParseJson(json.toString());
  return value === undefined ? reject(json, source, 'valid JSON') : decode(value, `in ${source}, $`);
}
