// JavaScript has no tuples, rounds large integers and sorts numeric keys. Changing these results would rewrite files on
// hosts, so the engine warns wherever they can differ from Ansible's.
import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { Engine } from './engine.ts';
import type { Expression } from './nodes.ts';
import { isDict, isList } from './values.ts';

/** The lists that would be tuples in Python. */
const tuples = new WeakSet<object>();

export const isTuple = (value: unknown): boolean => isList(value) && tuples.has(value);

export function asTuple(items: unknown[]): unknown[] {
  tuples.add(items);
  return items;
}

/** Returns the copy of a list, which stays a tuple if the original is one. */
export const copyOf = (original: unknown, copy: unknown[]): unknown[] => (isTuple(original) ? asTuple(copy) : copy);

const RETURNS_TUPLE = /^(splitext|win_splitdrive|r?partition)$/;
const RETURNS_TUPLES = /^(combinations|dictsort|groupby|(iter)?items|permutations|product|subelements|zip(_longest)?)$/;
const BUILDS_DICTIONARY = /^(combine|dict|items2dict|rekey_on_member)$/;
const PARSES = /^from_(json|yaml|yaml_all)$/;

function contains(value: unknown, matches: (part: unknown) => boolean): boolean {
  if (matches(value)) return true;
  return (isList(value) || isDict(value)) && Object.values(value).some((part) => contains(part, matches));
}

const isRounded = (value: unknown): boolean => Number.isInteger(value) && !Number.isSafeInteger(value);

const hasNumericKey = (value: unknown): boolean => isDict(value) && /^(0|[1-9]\d*)$/.test(Object.keys(value)[0] ?? '');

/** Returns the name of the filter, function or method that a node calls, or an empty string. */
export function calleeOf(node: Expression): string {
  if (node.is === 'filter') return node.name;
  return node.is === 'call' && (node.of.is === 'name' || node.of.is === 'attribute') ? node.of.name : '';
}

/** Warns if the value of an expression may differ in Ansible. A warning never quotes it, because it may be a secret. */
export function checkResult(node: Expression, value: unknown, { warn }: Engine): void {
  if (warn === undefined) return;
  const callee = calleeOf(node);
  if (isList(value)) {
    if ((node.is === 'list' && node.isTuple) || RETURNS_TUPLE.test(callee)) tuples.add(value);
    if (RETURNS_TUPLES.test(callee)) for (const item of value.filter(isList)) tuples.add(item);
  }
  const isParsed = PARSES.test(callee);
  if (isParsed ? contains(value, isRounded) : isRounded(value))
    warn(
      diagnostic(
        'jinja_differs',
        'Jinja computed an integer of 2^53 or more, which may be rounded',
        'write the exact value as a string',
      ),
    );
  const isBuilt = node.is === 'dict' || BUILDS_DICTIONARY.test(callee);
  if (isParsed ? contains(value, hasNumericKey) : isBuilt && hasNumericKey(value))
    warn(
      diagnostic(
        'jinja_differs',
        `${callee || 'Jinja'} made a dictionary with numeric keys. Unlike in Ansible, they are strings and come first, in ascending order`,
        'if that matters, use a list',
      ),
    );
}

/** Warns if a value that is about to become text contains a tuple. Returns the value. */
export function checkPrinted(value: unknown, { warn }: Engine): unknown {
  if (warn !== undefined && contains(value, isTuple))
    warn(
      diagnostic(
        'jinja_differs',
        'Jinja printed a tuple with square brackets, where Ansible may print parentheses',
        'format it with `join`',
      ),
    );
  return value;
}
