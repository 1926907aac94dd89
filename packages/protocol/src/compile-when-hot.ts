import { z } from 'zod';

/** Compiling a schema costs about as much as this many parses, so a small site is faster without it. */
export const USES_BEFORE_COMPILING = 250;

const usage = new WeakMap<z.ZodType, { uses: number; schema: z.ZodType }>();

/** Returns the schema, or a faster equivalent once it has been asked for often. zod cannot compile recursive schemas. */
export function compileWhenHot<Schema extends z.ZodType>(schema: Schema): Schema {
  const entry = usage.get(schema) ?? { uses: 0, schema };
  if (entry.uses === 0) usage.set(schema, entry);
  if (++entry.uses === USES_BEFORE_COMPILING) entry.schema = z.compile(schema);
  return entry.schema as Schema;
}
