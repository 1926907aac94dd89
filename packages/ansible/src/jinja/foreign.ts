import { createHash } from 'node:crypto';
import { asTuple, isTuple } from './differences.ts';
import type { Answers, Applied, Engine } from './engine.ts';
import { JinjaError } from './error.ts';
import { isAddressQuery } from './filters/addresses.ts';
import { assertNotSecret, type Dict, Float, floatOf, isDict, isList, omit } from './values.ts';

/** A call of a filter or lookup that only Ansible has. A filter's input is its first argument. */
export interface ForeignCall {
  readonly kind: 'filter' | 'lookup';
  readonly name: string;
  readonly args: readonly unknown[];
  readonly named: Dict;
  /** The role or play in which a lookup searches for files. */
  readonly owner?: string;
  /** The variables that a lookup has asked for. */
  readonly variables?: Dict;
}

export const NOT_ANSWERED = 'Ansible runs it before the plan, but its input is only read from the host later';

function toJson(value: unknown, what: string): unknown {
  assertNotSecret(value, what);
  if (value instanceof Float) return { $float: value.value };
  if (isList(value)) {
    const items = value.map((item) => toJson(item, what));
    return isTuple(value) ? { $tuple: items } : items;
  }
  if (isDict(value) && value !== omit)
    return { $dict: Object.entries(value).map(([name, item]) => [name, toJson(item, what)]) };
  if (value === null || typeof value !== 'object') return value;
  throw new JinjaError('unsupported', `${what} can only be given text, numbers, lists and dictionaries`);
}

function fromJson(_name: string, value: unknown): unknown {
  if (!isDict(value)) return value;
  if (typeof value.$float === 'number') return floatOf(value.$float);
  if (isList(value.$tuple)) return asTuple([...value.$tuple]);
  return isList(value.$dict) ? Object.fromEntries(value.$dict as [string, unknown][]) : value;
}

/**
 * Returns the result of a call, or the name of a variable that it needs first.
 * @throws JinjaError `value` if the plugin has failed, or `unsupported` if a plan cannot use it
 */
export function askAnsible(call: ForeignCall, answers: Answers): { value?: unknown; needs?: string } {
  const what = `the \`${call.name}\` ${call.kind}`;
  const { args, named, variables = {}, ...others } = call;
  const text = JSON.stringify({ ...others, input: toJson([args, named, variables], what) });
  const found = answers(createHash('sha256').update(text).digest('hex').slice(0, 32), text);
  const answer = found === undefined ? { refused: NOT_ANSWERED } : JSON.parse(found, fromJson);
  if (answer.refused !== undefined) throw new JinjaError('unsupported', `a plan cannot use ${what}: ${answer.refused}`);
  if (answer.error !== undefined) throw new JinjaError('value', `${what} failed: ${answer.error}`);
  return answer;
}

/** The collections whose filters we have some of. A filter of any other one only shares its name with ours. */
const IMITATED = /^(\w+|(ansible\.\w+|community\.general)\.\w+)$/;

export const shortName = (name: string): string => name.replace(/.*\./, '');

/** Returns true if only Ansible has a filter, or has it for this first argument. */
export const isForeign = (name: string, first: unknown, filters: Engine['filters']): boolean =>
  !IMITATED.test(name) ||
  !Object.hasOwn(filters, shortName(name)) ||
  (shortName(name) === 'ipaddr' && !isAddressQuery(first));

/** Finds a filter by the name that the playbook uses, which may include a collection. */
export function filterNamed(name: string, { filters, answers }: Engine): Applied | undefined {
  const own = filters[shortName(name)];
  if (answers === undefined) return own;
  return (value, positional, named, engine) =>
    isForeign(name, positional[0], filters)
      ? askAnsible({ kind: 'filter', name, args: [value, ...positional], named }, answers).value
      : own?.(value, positional, named, engine);
}

let ofSite: Answers | undefined;

/** Gives all plays of a playbook's site the answers of the user's Ansible. An imported site has none. */
export function useAnswers(answers: Answers): void {
  ofSite = answers;
}

export const siteAnswers = (): Answers | undefined => ofSite;
