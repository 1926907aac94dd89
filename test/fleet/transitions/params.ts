import type { Subject, Transition } from './subject.ts';

export type Variant = 'a' | 'b' | 'omitted';

/** The variant of each parameter, by path. */
export type Choice = Readonly<Record<string, Variant>>;

type Table = Readonly<Record<string, unknown>>;

const CODE = '$code:';

/** A value that is given as TypeScript, such as `secret('db/password')`. */
export const code = (source: string): string => CODE + source;

/** Returns a shorthand for the transitions of one batch. */
export const inBatch =
  (batch: string) =>
  (a: unknown, b: unknown, ...shows: readonly string[]): Transition => ({ a, b, shows, batch });

export const choose = (paths: readonly string[], variant: Variant): Choice =>
  Object.fromEntries(paths.map((path) => [path, variant]));

export const chooseAll = ({ transitions }: Subject, variant: Variant): Choice =>
  choose(Object.keys(transitions), variant);

export const batchesOf = ({ transitions }: Subject): ReadonlyMap<string, readonly string[]> =>
  Map.groupBy(Object.keys(transitions), (path) => transitions[path]?.batch ?? path);

function withValue(table: Table, [key = '', ...rest]: readonly string[], value: unknown): Table {
  return { ...table, [key]: rest.length === 0 ? value : withValue((table[key] ?? {}) as Table, rest, value) };
}

/** Returns the role's parameters. Fixed parameters are `a` unless the choice names them. */
export function paramsOf({ required, transitions, refusals }: Subject, choice: Choice): Table {
  let params = required;
  for (const [path, values] of Object.entries({ ...transitions, ...refusals })) {
    const variant = choice[path] ?? 'a';
    if (variant !== 'omitted' && values[variant] !== undefined)
      params = withValue(params, path.split('/'), values[variant]);
  }
  return params;
}

export const withValues = (params: Table, values: Table): Table =>
  Object.entries(values).reduce((table, [path, value]) => withValue(table, path.split('/'), value), params);

export function sourceOf(value: unknown): string {
  if (typeof value === 'string' && value.startsWith(CODE)) return value.slice(CODE.length);
  if (Array.isArray(value)) return `[${value.map(sourceOf).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const properties = Object.entries(value)
    .filter(([, inner]) => inner !== undefined)
    .map(([key, inner]) => `${JSON.stringify(key)}: ${sourceOf(inner)}`);
  return `{ ${properties.join(', ')} }`;
}
