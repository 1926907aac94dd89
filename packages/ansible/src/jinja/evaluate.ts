import { calleeOf, checkPrinted, checkResult } from './differences.ts';
import type { Applied, Engine } from './engine.ts';
import { JinjaError } from './error.ts';
import { filterNamed } from './foreign.ts';
import { attributeOf, itemOf, sliceOf } from './members.ts';
import type { Arguments, Arithmetic, Comparison, Expression } from './nodes.ts';
import type { Names } from './scope.ts';
import {
  assertKnown,
  assertNotSecret,
  Callable,
  type Dict,
  Float,
  floatOf,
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
  representation,
  TimeValue,
  textOf,
  Undefined,
} from './values.ts';

/**
 * Evaluates an expression.
 * @throws JinjaError
 */
export function evaluate(node: Expression, names: Names, engine: Engine): unknown {
  const value = compute(node, names, engine);
  checkResult(node, value, engine);
  return value;
}

function compute(node: Expression, names: Names, engine: Engine): unknown {
  const of = (child: Expression): unknown => evaluate(child, names, engine);
  switch (node.is) {
    case 'literal':
      return node.float && typeof node.value === 'number' ? floatOf(node.value) : node.value;
    case 'name':
      return lookUp([names, engine.globals], node.name);
    case 'list':
      return node.items.map(of);
    case 'dict':
      return Object.fromEntries(node.entries.map(([key, value]) => [textOf(of(key)), of(value)]));
    case 'attribute':
      return attributeOf(of(node.of), node.name);
    case 'item':
      // The order of keys does not matter in a lookup table.
      return itemOf(node.of.is === 'dict' ? compute(node.of, names, engine) : of(node.of), of(node.key));
    case 'slice':
      return sliceOf(of(node.of), node.from && of(node.from), node.to && of(node.to), node.step && of(node.step));
    case 'call':
      return call(of(node.of), node.args, argumentEvaluator(calleeOf(node), of, engine));
    case 'filter':
      return apply('filter', node, of, engine);
    case 'test':
      return apply('test', node, of, engine);
    case 'not':
      return !isTrue(of(node.of));
    case 'and': {
      const left = of(node.left);
      return isTrue(left) ? of(node.right) : left;
    }
    case 'or': {
      const left = of(node.left);
      return isTrue(left) ? left : of(node.right);
    }
    case 'minus':
    case 'plus':
      return signed(of(node.of), node.is === 'minus' ? -1 : 1);
    case 'compare':
      return compare(node.first, node.rest, of);
    case 'concat':
      return node.parts.map((part) => textOf(checkPrinted(of(part), engine))).join('');
    case 'binary': {
      const [left, right] = [of(node.left), of(node.right)];
      if (node.sign === '%' && typeof right === 'object') checkPrinted(isList(right) ? [...right] : right, engine);
      return calculate(node.sign, left, right);
    }
    case 'choice':
      if (isTrue(of(node.test))) return of(node.value);
      return node.otherwise === undefined ? '' : of(node.otherwise);
  }
}

/** Looks up a name. `None` (null) counts as defined. */
function lookUp(scopes: readonly Names[], name: string): unknown {
  for (const scope of scopes) {
    const value = scope.get(name);
    if (value !== undefined) return value;
  }
  return new Undefined(name);
}

type Evaluator = (one: Expression) => unknown;

/** Evaluates the arguments of a call, as positional and named values. */
export function given(args: Arguments, of: Evaluator): readonly [readonly unknown[], Dict] {
  const spread = args.spread === undefined ? [] : itemsOf(of(args.spread));
  const spreadNamed = args.spreadNamed === undefined ? {} : of(args.spreadNamed);
  const named = Object.fromEntries(Object.entries(args.named).map(([name, value]) => [name, of(value)]));
  return [[...args.positional.map(of), ...spread], { ...(isDict(spreadNamed) ? spreadNamed : {}), ...named }];
}

/** The filter and the method `format` print their arguments. A tuple after `*` also warns, needlessly. */
const argumentEvaluator = (callee: string, of: Evaluator, engine: Engine): Evaluator =>
  callee === 'format' ? (node) => checkPrinted(of(node), engine) : of;

function call(callee: unknown, args: Arguments, of: Evaluator): unknown {
  assertKnown(callee);
  if (!(callee instanceof Callable)) throw new JinjaError('value', `${representation(callee)} is not callable`);
  return callee.call(...given(args, of));
}

/** Filters that don't inspect their input, so they also accept secrets and host-only values. */
const OPAQUE: readonly string[] = [
  'default',
  'd',
  'string',
  'mandatory',
  'list',
  'first',
  'last',
  'ternary',
  'to_text',
];

interface Named {
  readonly name: string;
  readonly fullName?: string;
  readonly of: Expression;
  readonly args: Arguments;
  readonly line: number;
}

function apply(
  kind: 'filter' | 'test',
  { name, fullName = name, of: subject, args, line }: Named,
  of: Evaluator,
  engine: Engine,
): unknown {
  const implementation: Applied | undefined = kind === 'filter' ? filterNamed(fullName, engine) : engine.tests[name];
  if (implementation === undefined) throw new JinjaError('unsupported', `unknown ${kind} "${name}"`, line);
  const value = of(subject);
  if (kind === 'filter' && !OPAQUE.includes(name) && !(value instanceof Undefined))
    assertNotSecret(value, `the ${name} filter`);
  if (kind === 'filter' && name === 'string') checkPrinted(value, engine);
  if (name === 'join' && isList(value) && args.named.attribute === undefined) checkPrinted([...value], engine);
  return implementation(value, ...given(args, argumentEvaluator(name, of, engine)), engine);
}

function signed(value: unknown, sign: number): unknown {
  assertNotSecret(value, 'a calculation');
  const number = numberIn(value);
  if (number === undefined) throw new JinjaError('value', `${representation(value)} is not a number`);
  return value instanceof Float ? floatOf(sign * number) : sign * number;
}

const COMPARE: Readonly<Record<Comparison, (one: unknown, other: unknown) => boolean>> = {
  '==': isEqual,
  '!=': (a, b) => !isEqual(a, b),
  '<': (a, b) => order(a, b) < 0,
  '>': (a, b) => order(a, b) > 0,
  '<=': (a, b) => order(a, b) <= 0,
  '>=': (a, b) => order(a, b) >= 0,
  in: isIn,
  'not in': (a, b) => !isIn(a, b),
};

function compare(first: Expression, rest: readonly (readonly [Comparison, Expression])[], of: Evaluator): boolean {
  let left = of(first);
  for (const [sign, next] of rest) {
    const right = of(next);
    if (!COMPARE[sign](left, right)) return false;
    left = right;
  }
  return true;
}

/**
 * Applies Python's operators: `/` always returns a float, `+` also concatenates strings and lists, and `%` also formats
 * strings.
 */
function calculate(sign: Arithmetic, left: unknown, right: unknown): unknown {
  assertKnown(left);
  assertKnown(right);
  if (sign === '+' && (typeof left === 'string' || isSecret(left))) {
    if (typeof right === 'string' || isSecret(right)) return `${left}${right}`;
  }
  if (sign === '+' && isList(left) && isList(right)) return [...left, ...right];
  if (sign === '-' && left instanceof TimeValue && right instanceof TimeValue) return left.minus(right);
  if (sign === '%' && typeof left === 'string') return formatted(left, isList(right) ? right : [right]);
  if (sign === '*' && typeof left === 'string' && typeof right === 'number') return left.repeat(Math.max(0, right));
  if (sign === '*' && isList(left) && typeof right === 'number') return Array(Math.max(0, right)).fill(left).flat();
  assertNotSecret(left, 'a calculation');
  assertNotSecret(right, 'a calculation');
  const [a, b] = [numberIn(left), numberIn(right)];
  if (a === undefined || b === undefined) {
    throw new JinjaError('value', `unsupported operands: ${representation(left)} ${sign} ${representation(right)}`);
  }
  if (b === 0 && ['/', '//', '%'].includes(sign)) throw new JinjaError('value', 'division by zero');
  const result = CALCULATE[sign](a, b);
  return sign === '/' || isFloat(left) || isFloat(right) ? floatOf(result) : result;
}

const CALCULATE: Readonly<Record<Arithmetic, (one: number, other: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '//': (a, b) => Math.floor(a / b),
  '%': (a, b) => a - Math.floor(a / b) * b,
  '**': (a, b) => a ** b,
};

/** Implements Python's `%` formatting, as in `'%s has %d' % (name, count)`. */
export function formatted(pattern: string, values: readonly unknown[]): string {
  let next = 0;
  return pattern.replace(
    /%(?:\((\w+)\))?(-?)(0?)(\d*)(?:\.(\d+))?([sdifrx%])/g,
    (whole, name, left, zero, width, digits, type) => {
      if (type === '%') return '%';
      const first = values[0];
      const value = name === undefined ? values[next++] : isDict(first) ? first[name] : undefined;
      if (value === undefined) throw new JinjaError('value', `missing value for ${whole}`);
      const text = formatValue(value, type, digits);
      return left === '-' ? text.padEnd(Number(width)) : text.padStart(Number(width), zero === '0' ? '0' : ' ');
    },
  );
}

function formatValue(value: unknown, type: string, digits: string | undefined): string {
  if (type === 's') return textOf(value);
  if (type === 'r') return representation(value);
  const number = numberIn(value);
  if (number === undefined) throw new JinjaError('value', `${representation(value)} is not a number`);
  if (type === 'f') return number.toFixed(Number(digits ?? 6));
  return Math.trunc(number).toString(type === 'x' ? 16 : 10);
}
