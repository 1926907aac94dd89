import { JinjaError } from '../jinja/error.ts';
import { toBoolean } from '../jinja/filters/paths-and-numbers.ts';
import { assertKnown, isDict, isList, isTrue, omit, textOf } from '../jinja/values.ts';

/** A task's module parameters, under their Ansible names. */
export type ModuleParams = Readonly<Record<string, unknown>>;

export const isGiven = (value: unknown): boolean => value !== undefined && value !== null && value !== omit;

/** Returns the value of the first alias that is set. */
export const first = (given: ModuleParams, ...names: readonly string[]): unknown =>
  names.map((name) => given[name]).find(isGiven);

/** Returns a string parameter, or undefined if it is missing or empty. */
export function text(given: ModuleParams, ...names: readonly string[]): string | undefined {
  const value = first(given, ...names);
  return value === undefined || value === '' ? undefined : textOf(value);
}

/** @throws JinjaError `value` if the parameter is missing */
export function requireText(given: ModuleParams, ...names: readonly string[]): string {
  const value = text(given, ...names);
  if (value !== undefined) return value;
  throw new JinjaError('value', `\`${names[0]}\` is required`);
}

export function yes(given: ModuleParams, ...names: readonly string[]): boolean | undefined {
  const value = first(given, ...names);
  return value === undefined ? undefined : /^[yt]$/i.test(String(value)) || isTrue(toBoolean(value));
}

/** Returns a list parameter, which may also be written as a comma-separated string. */
export function list(given: ModuleParams, ...names: readonly string[]): readonly string[] | undefined {
  const value = first(given, ...names);
  if (value === undefined) return undefined;
  if (isList(value)) return value.filter(isGiven).map(textOf);
  return textOf(value)
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

const BITS: Readonly<Record<string, number>> = { r: 4, w: 2, x: 1, X: 1 };
const SHIFT: Readonly<Record<string, number>> = { u: 64, g: 8, o: 1 };
/** The setuid, setgid and sticky bits, keyed by class and letter. */
const SPECIAL: Readonly<Record<string, number>> = { us: 0o4000, gs: 0o2000, ot: 0o1000, ut: 0o1000 };

/**
 * Converts a symbolic mode such as `u=rwx,g=rx,o=` to a number. Throws for modes that depend on the current one:
 * relative modes, and `X` on anything but a directory.
 */
function symbolic(mode: string, isDirectory: boolean): number {
  return mode.split(',').reduce((sum, part) => {
    const [, who = '', permissions = ''] = /^([ugoa]+)=([rwxXst]*)$/.exec(part) ?? [];
    if (who === '' || (permissions.includes('X') && !isDirectory)) {
      throw new JinjaError(
        'unsupported',
        `mode ${mode} is not supported because it depends on the file's current mode`,
      );
    }
    const classes = [...(who.includes('a') ? 'ugo' : who)];
    const bits = classes.flatMap((modeClass) =>
      [...permissions].map((letter) => SPECIAL[modeClass + letter] ?? (BITS[letter] ?? 0) * (SHIFT[modeClass] ?? 0)),
    );
    return bits.reduce((all, bit) => all | bit, sum);
  }, 0);
}

const RELATIVE = /^([ugoa]*)([+-])([rwxX]+)$/;

/** Parses a relative mode such as `u+x,go-w`. Returns undefined if the mode is absolute. */
export function relativeMode(
  given: ModuleParams,
): readonly (readonly [who: string, sign: string, what: string])[] | undefined {
  const parts = (text(given, 'mode') ?? '').split(',').map((part) => RELATIVE.exec(part));
  if (parts.some((part) => part === null)) return undefined;
  return parts.map((part) => [part?.[1] || 'a', part?.[2] ?? '', part?.[3] ?? ''] as const);
}

/** Returns the permission bits. Like Ansible, reads a string as octal and uses a number unchanged. */
export function mode(given: ModuleParams): number | undefined {
  const value = first(given, 'mode');
  if (value === undefined || value === '' || value === 'preserve') return undefined;
  if (typeof value === 'number') return value;
  const written = textOf(value);
  return /^0?o?[0-7]{3,5}$/.test(written)
    ? Number.parseInt(written.replace('o', ''), 8)
    : symbolic(written, text(given, 'state') === 'directory');
}

export interface Ownership {
  readonly owner?: string;
  readonly group?: string;
  readonly mode?: number;
}

/** Returns whichever of owner, group and mode are set. */
export function ownership(given: ModuleParams): Ownership {
  const [owner, group, bits] = [text(given, 'owner'), text(given, 'group'), mode(given)];
  return {
    ...(owner === undefined ? {} : { owner }),
    ...(group === undefined ? {} : { group }),
    ...(bits === undefined ? {} : { mode: bits }),
  };
}

/** Splits a command line like Python's `shlex.split`. */
export function words(line: string): readonly string[] {
  const found: string[] = [];
  let current: string | undefined;
  for (const [part, single, double, escaped, space] of line.matchAll(
    /'([^']*)'|"((?:[^"\\]|\\[\s\S])*)"|\\([\s\S])|(\s+)|[^\s'"\\]+/g,
  )) {
    if (space !== undefined) {
      if (current !== undefined) found.push(current);
      current = undefined;
      continue;
    }
    current = (current ?? '') + (single ?? double?.replace(/\\([\\"])/g, '$1') ?? escaped ?? part);
  }
  return current === undefined ? found : [...found, current];
}

/** Converts the `validate` command, in which `%s` stands for the path of the new file. */
export function validation(given: ModuleParams): { readonly validate?: readonly string[] } {
  const line = text(given, 'validate');
  if (line === undefined) return {};
  const all = words(line);
  if (all.some((word) => word !== '%s' && word.includes('%s'))) {
    return { validate: ['sh', '-c', line.replaceAll('%s', '"$1"'), 'validate', '{}'] };
  }
  return { validate: all.map((word) => (word === '%s' ? '{}' : word)) };
}

/** @throws JinjaError if the value contains anything that is undefined or only known on the host */
export function known<Value>(value: Value): Value {
  assertKnown(value);
  if (isList(value)) for (const item of value) known(item);
  else if (isDict(value)) for (const item of Object.values(value)) known(item);
  return value;
}

/** Removes parameters that are undefined or `omit`. */
export const without = (given: ModuleParams): ModuleParams =>
  Object.fromEntries(Object.entries(given).filter(([, value]) => value !== omit && value !== undefined));

/** Returns the handlers that a task notifies. */
export function notified({ notify }: ModuleParams): readonly string[] {
  assertKnown(notify === undefined ? null : notify);
  return list({ notify }, 'notify') ?? [];
}
