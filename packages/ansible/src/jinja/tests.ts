import type { Applied } from './engine.ts';
import { JinjaError } from './error.ts';
import { expressionOf } from './regular-expression.ts';
import {
  assertKnown,
  assertNotSecret,
  Callable,
  isDict,
  isEqual,
  isFloat,
  isIn,
  isList,
  isSecret,
  isTrue,
  itemsOf,
  numberIn,
  order,
  textOf,
  Undefined,
} from './values.ts';
import { compareVersions } from './versions.ts';

const isText = (value: unknown): boolean => typeof value === 'string' || isSecret(value);
const isNumber = (value: unknown): boolean => numberIn(value) !== undefined && typeof value !== 'boolean';

const ORDERS: Readonly<Record<string, (order: number) => boolean>> = {
  '==': (order) => order === 0,
  '!=': (order) => order !== 0,
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
};
const OPERATOR_ALIASES: Readonly<Record<string, string>> = {
  '=': '==',
  eq: '==',
  '<>': '!=',
  ne: '!=',
  lt: '<',
  le: '<=',
  gt: '>',
  ge: '>=',
};

const version: Applied = (value, [other, sign = '==', strict], named) => {
  const operator = textOf(named.operator ?? sign);
  const holds = ORDERS[OPERATOR_ALIASES[operator] ?? operator];
  if (holds === undefined) throw new JinjaError('value', `invalid version comparison operator ${operator}`);
  assertNotSecret(value, 'the comparison');
  return holds(compareVersions(textOf(value), textOf(other), isTrue(named.strict ?? strict ?? false)));
};

const compared =
  (sign: string): Applied =>
  (value, [other]) =>
    ORDERS[sign]?.(order(value, other)) === true;

const search =
  (transform: (pattern: string) => string): Applied =>
  (value, [pattern], named) =>
    expressionOf(
      transform(textOf(pattern)),
      `${named.ignorecase === true ? 'i' : ''}${named.multiline === true ? 'm' : ''}`,
    ).test(textOf(value));

/** Anchors a pattern at the start of the text, keeping any inline flags in front. */
const anchored = (pattern: string): string => pattern.replace(/^(\(\?[a-zA-Z]+\))?([\s\S]*)$/, '$1\\A(?:$2)');

/** Tests a member of a task's result. Like Ansible's, a loop's result has `changed` for all of its items. */
const outcome =
  (member: string, expected = true): Applied =>
  (value) => {
    assertKnown(value);
    if (!isDict(value)) throw new JinjaError('value', `the ${member} test expects the result of a task`);
    return isTrue(value[member] ?? false) === expected;
  };

export const tests: Readonly<Record<string, Applied>> = {
  defined: (value) => !(value instanceof Undefined),
  undefined: (value) => value instanceof Undefined,
  none: (value) => value === null,
  boolean: (value) => typeof value === 'boolean',
  true: (value) => value === true,
  false: (value) => value === false,
  integer: (value) => typeof value === 'number' && Number.isInteger(value),
  float: isFloat,
  number: isNumber,
  string: isText,
  mapping: isDict,
  sequence: (value) => isList(value) || isDict(value) || isText(value),
  iterable: (value) => isList(value) || isDict(value) || isText(value),
  callable: (value) => value instanceof Callable,
  odd: (value) => Math.abs((numberIn(value) ?? 0) % 2) === 1,
  even: (value) => (numberIn(value) ?? 1) % 2 === 0,
  divisibleby: (value, [by]) => (numberIn(value) ?? 0) % (numberIn(by) ?? 1) === 0,
  lower: (value) => textOf(value) === textOf(value).toLowerCase(),
  upper: (value) => textOf(value) === textOf(value).toUpperCase(),
  sameas: (value, [other]) => value === other,
  equalto: (value, [other]) => isEqual(value, other),
  eq: (value, [other]) => isEqual(value, other),
  ne: (value, [other]) => !isEqual(value, other),
  lt: compared('<'),
  le: compared('<='),
  gt: compared('>'),
  ge: compared('>='),
  lessthan: compared('<'),
  greaterthan: compared('>'),
  in: (value, [container]) => isIn(value, container),
  contains: (value, [item]) => isIn(item, value),
  subset: (value, [other]) => itemsOf(value).every((item) => isIn(item, other)),
  issubset: (value, [other]) => itemsOf(value).every((item) => isIn(item, other)),
  issuperset: (value, [other]) => itemsOf(other).every((item) => isIn(item, value)),
  superset: (value, [other]) => itemsOf(other).every((item) => isIn(item, value)),
  any: (value) => itemsOf(value).some(isTrue),
  all: (value) => itemsOf(value).every(isTrue),
  match: search(anchored),
  search: search((pattern) => pattern),
  regex: search((pattern) => pattern),
  version,
  version_compare: version,
  changed: outcome('changed'),
  change: outcome('changed'),
  failed: outcome('failed'),
  failure: outcome('failed'),
  succeeded: outcome('failed', false),
  success: outcome('failed', false),
  successful: outcome('failed', false),
  skipped: outcome('skipped'),
  skip: outcome('skipped'),
  timedout: outcome('timedout'),
  unreachable: outcome('unreachable'),
  reachable: outcome('unreachable', false),
  truthy: (value) => isTrue(value),
  falsy: (value) => !isTrue(value),
  abs: (value) => textOf(value).startsWith('/'),
};
