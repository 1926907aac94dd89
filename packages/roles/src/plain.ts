import { type Json, type JsonObject, MAX_JSON_DEPTH, resourceId, type Source } from '@rolecall/protocol';
import { isDeclared } from './declared.ts';
import { RoleError } from './error.ts';
import { referenceOf, splitInterpolated } from './later.ts';
import { Secret, secretOfMarker } from './secret.ts';

const formatPath = (path: readonly string[]): string => (path.length === 0 ? 'the value' : path.join('.'));

function refuse(path: readonly string[], what: string): never {
  throw new RoleError('not_plain', `${formatPath(path)} is ${what}; only plain data is allowed here`);
}

function leaf(value: unknown, path: readonly string[]): Json {
  if (typeof value === 'string') return splitInterpolated(value) ?? value;
  if (value === null || typeof value === 'boolean') return value;
  if (typeof value === 'number') return Number.isFinite(value) ? value : refuse(path, `the number ${value}`);
  return refuse(path, `a ${typeof value}`);
}

/** Returns the plain form of an output, secret or declared resource, or undefined for other objects. */
function plainForm(value: object): Json | undefined {
  const reference = referenceOf(value);
  if (reference !== undefined) return reference as Json;
  if (value instanceof Secret) return value.toString();
  return isDeclared(value) ? resourceId(value.kind, value.key) : undefined;
}

function plainContainer(value: object, path: readonly string[]): Json {
  if (path.length >= MAX_JSON_DEPTH) return refuse(path, 'nested too deeply');
  if (Array.isArray(value)) return value.map((item, index) => plain(item, [...path, String(index)]));
  const prototype = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null)
    return refuse(path, `a ${value.constructor?.name ?? 'object'}`);
  return plainObject(value, path);
}

/**
 * Converts a value to plain data: secrets become markers, declared resources become IDs, and outputs become references.
 * Throws, with the path, on anything that JSON would drop or alter.
 */
export function plain(value: unknown, path: readonly string[] = []): Json {
  if (typeof value !== 'object' || value === null) return leaf(value, path);
  return plainForm(value) ?? plainContainer(value, path);
}

/** Like `plain`, for an object. Undefined properties are omitted. */
export function plainObject(value: object, path: readonly string[] = []): JsonObject {
  let result: Record<string, Json> = {};
  for (const key of Object.keys(value)) {
    const item = (value as Record<string, unknown>)[key];
    if (item === undefined) continue;
    // Most values are strings, which are never refused and so need no path.
    const converted = plain(item, typeof item === 'string' ? path : [...path, key]);
    // Assigning to `__proto__` would set the prototype.
    if (key === '__proto__') result = { ...result, [key]: converted };
    else result[key] = converted;
  }
  return result;
}

/** Like `plainObject`, but attributes errors to the given source location. */
export function plainAt(value: object, at: Source): JsonObject {
  try {
    return plainObject(value);
  } catch (error) {
    if (error instanceof RoleError) throw new RoleError(error.code, error.message, { at, cause: error });
    throw error;
  }
}

/** Inverse of `plain` for secrets: converts marker strings back into `Secret` objects. */
export function revive(value: Json): unknown {
  if (typeof value === 'string') return secretOfMarker(value) ?? value;
  if (Array.isArray(value)) return value.map(revive);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, revive(item)]));
}
