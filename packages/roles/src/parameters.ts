import { nearestFirst, type Source } from '@rolecall/protocol';
import type { z } from 'zod';
import { RoleError } from './error.ts';

/** Raw parameter values from the command line or a file, by name. */
export type GivenParameters = Readonly<Record<string, string>>;

const HOW = 'with --set NAME=VALUE, or in a file with --env FILE';

/** Issue codes that mean the schema expects something other than a string. */
const OTHER_TYPE: ReadonlySet<string> = new Set(['invalid_type', 'invalid_value', 'invalid_union']);

/** Parses JSON, or returns the text unchanged if it is not valid JSON. */
function fromJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** Keeps the value as a string unless the schema expects another type, in which case it is parsed as JSON. */
function valueFrom(schema: z.ZodType, text: string): unknown {
  const issues = schema.safeParse(text).error?.issues ?? [];
  const expectsOtherType = issues.some(({ code, path }) => path.length === 0 && OTHER_TYPE.has(code));
  return expectsOtherType ? fromJson(text) : text;
}

/**
 * Validates a site's parameters and applies defaults.
 * @throws RoleError `bad_params`, naming the invalid parameter
 */
export function parametersOf(
  schema: z.ZodObject | undefined,
  given: GivenParameters,
  at: Source,
  owner = 'site',
): object {
  const shape: Readonly<Record<string, z.ZodType>> = schema?.shape ?? {};
  const names = Object.keys(shape);
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(shape, name));
  if (unknown !== undefined) throw new RoleError('bad_params', unknownParameterMessage(unknown, names, owner), { at });
  const values = Object.entries(given).map(([name, text]) => [name, valueFrom(shape[name] as z.ZodType, text)]);
  const parsed = schema?.safeParse(Object.fromEntries(values));
  if (parsed === undefined) return {};
  if (parsed.success) return parsed.data;
  const issues = parsed.error.issues.map(({ path, message }) => {
    const [name] = path;
    if (name === undefined) return message;
    if (!Object.hasOwn(given, name)) return `missing parameter ${String(name)}: set it ${HOW}`;
    return `invalid value ${JSON.stringify(given[String(name)])} for parameter ${path.join('.')}: ${message}`;
  });
  throw new RoleError('bad_params', issues.join('; '), { at });
}

function unknownParameterMessage(name: string, names: readonly string[], owner: string): string {
  if (names.length === 0) return `${name} was set, but this ${owner} declares no \`parameters\``;
  return `unknown parameter ${name}: this ${owner} accepts ${nearestFirst(names, name).join(', ')}`;
}
