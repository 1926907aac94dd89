import { z } from 'zod';

/** Any JSON value. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

export const Json: z.ZodType<Json> = z.json();

function isJson(value: unknown): boolean {
  if (typeof value !== 'object')
    return typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value);
  if (value === null) return true;
  return Array.isArray(value)
    ? value.every(isJson)
    : z.core.util.isPlainObject(value) && Object.values(value).every(isJson);
}

/** Like `Json`, but checked in place. It is not recursive, so the schemas that contain it are several times as fast. */
export const OpaqueJson = z.unknown().refine(isJson, 'Invalid input: expected JSON') as z.ZodType<Json>;

/** A JSON object, as used for parameters and states. */
export const JsonObject = z.record(z.string().max(4096), Json);
export type JsonObject = { readonly [key: string]: Json };
