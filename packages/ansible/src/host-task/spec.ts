import { secretsIn } from '@rolecall/protocol/secret-marker';
import { asTuple, isTuple } from '../jinja/differences.ts';
import { type Dict, Float, isDict, isList, isSecret, omit } from '../jinja/values.ts';
import type { Extended } from '../loop-variables.ts';
import { Literal } from '../variables.ts';

/** The input of one run of a module. Whatever does not depend on the host is already evaluated. See `encode`. */
export interface Call {
  readonly when: readonly string[];
  readonly args: unknown;
  /** Dictionaries, from the outermost to the innermost. */
  readonly environment: unknown;
  readonly user?: string | undefined;
  /** `interpreter`, `login`, `checkMode` and `diff`, like `args`. */
  readonly options?: unknown;
  /** The message with which Ansible rejects the task when it reaches it. */
  readonly error?: string | undefined;
  /** The content of a role's file, or the text of its template. */
  readonly file?: unknown;
  /** The files of a directory that `copy` copies: their paths below `dest`, and their contents. */
  readonly directory?: readonly (readonly [path: string, content: string])[] | undefined;
  /** The variables that the task mentions. */
  readonly variables: Dict;
  /** Values that override `variables` in this order, if the host has set their flag. */
  readonly overrides?: readonly (readonly [flag: string, name: string, value: unknown])[];
  /** The results of its lookups, by `lookupKey`. */
  readonly lookups?: unknown;
  /** The variables that an earlier task may have set on the host. Their value in `variables` is the fallback. */
  readonly facts: readonly string[];
  /** Results of ordinary resources, of which only `changed` is known: their IDs by `register` name. */
  readonly watches: Readonly<Record<string, readonly string[]>>;
}

export interface LoopSpec {
  readonly variable: string;
  readonly index?: string | undefined;
  readonly extended?: Extended | undefined;
  readonly pauseMs?: number | undefined;
  readonly breakWhen?: readonly string[] | undefined;
  /** Set if only the host knows the items. Otherwise there is one call for each. */
  readonly keyword?: string;
  readonly over?: unknown;
}

/** The settings for running a task in check mode. */
export interface CheckSpec {
  /** The variables that it reads from earlier tasks, and the ones it may set. */
  readonly needs: readonly string[];
  readonly sets: readonly string[];
  readonly showsDiff: boolean;
}

/** A task that the host evaluates when it reaches it. */
export interface TaskSpec {
  /** `set_fact`, `fail`, `assert`, or the name of a packed module. */
  readonly module: string;
  readonly calls: readonly Call[];
  /** See `exact` of `HostTask`. */
  readonly isExact?: true | undefined;
  /** The task's name in the playbook, for `ansible_failed_task`. */
  readonly name?: string | undefined;
  readonly check?: CheckSpec | undefined;
  readonly loop?: LoopSpec | undefined;
  readonly register?: string | undefined;
  readonly mustNotSet?: readonly string[] | undefined;
  readonly failedWhen?: readonly string[] | undefined;
  readonly changedWhen?: readonly string[] | undefined;
  readonly retry?: { readonly until: readonly string[]; readonly times: number; readonly delayMs: number } | undefined;
  readonly ignoreErrors: boolean;
  readonly noLog: boolean;
  readonly timeoutMs: number;
  /** The minor version of ansible-core, which decides the types of facts and templated values. */
  readonly minorVersion: number;
  /** A shell condition. If it fails, the task is skipped. */
  readonly guard?: string | undefined;
  /** The task is only reached if these failure flags are set (true) or not set (false). */
  readonly flags: Readonly<Record<string, boolean>>;
  /** The flag that a failure sets instead of stopping the host, inside a block with `rescue` or `always`. */
  readonly catches?: string | undefined;
}

/** Identifies a call of `lookup` or `query` by its arguments. */
export const lookupKey = (name: string, positional: readonly unknown[], named: Dict): string =>
  JSON.stringify([name === 'lookup', positional, named]);

/** Converts an evaluated value to JSON, such that the host does not evaluate it again. */
export function encode(value: unknown): unknown {
  if (value === omit) return { $omit: true };
  if (value instanceof Float) return { $float: value.value };
  if (typeof value === 'string' || isSecret(value)) {
    const text = String(value);
    // The agent replaces a secret's marker with a value that could look like Jinja.
    return /\{[{%#]/.test(text) || secretsIn(text).length > 0 ? { $text: text } : text;
  }
  return mapChildren(value, encode);
}

/** Like `encode`, but marks tuples, so that a later task can warn if it prints one. */
export function encodeFacts(value: unknown): unknown {
  if (value === omit || isSecret(value) || !(isList(value) || isDict(value))) return encode(value);
  const encoded = mapChildren(value, encodeFacts);
  return isTuple(value) ? { $tuple: encoded } : encoded;
}

/** Maps the items of a list or dictionary. The order of the keys is recorded, because canonical JSON sorts them. */
export function mapChildren(value: unknown, map: (child: unknown) => unknown): unknown {
  if (isList(value)) return value.map((item) => map(item));
  if (!isDict(value)) return value;
  const keys = Object.keys(value).filter((key) => value[key] !== undefined);
  const isSorted = keys.every((key, i) => i === 0 || (keys[i - 1] ?? '') < key);
  return { ...Object.fromEntries(keys.map((key) => [key, map(value[key])])), ...(isSorted ? {} : { $keys: keys }) };
}

/** Reverses `encode`. The result is ready for `Variables.fill`. */
export function decode(value: unknown): unknown {
  if (isList(value)) return value.map(decode);
  if (!isDict(value)) return value;
  if (isList(value.$tuple)) return asTuple(value.$tuple.map(decode));
  if (value.$omit === true) return omit;
  if (typeof value.$float === 'number') return new Float(value.$float);
  if (typeof value.$text === 'string') return new Literal(value.$text);
  const keys = isList(value.$keys) ? value.$keys.map(String) : Object.keys(value);
  return Object.fromEntries(keys.map((key) => [key, decode(value[key])]));
}
