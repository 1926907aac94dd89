import { secretsIn } from '@rolecall/protocol/secret-marker';
import { JinjaError } from './error.ts';

/** The value of an undefined variable. It can only be tested or given a default. */
export class Undefined {
  /** The source expression, for error messages. */
  readonly label: string;

  constructor(label: string) {
    this.label = label;
  }
}

/** A Python float with an integer value, which prints as `8.0` rather than `8`. Other floats are plain numbers. */
export class Float {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }

  toJSON(): string {
    return numberText(this);
  }
}

/** A function, method or macro. */
export class Callable {
  readonly call: (positional: readonly unknown[], named: Readonly<Record<string, unknown>>) => unknown;
  /** Additional attributes, such as `loop.index`. */
  readonly members: Readonly<Record<string, unknown>>;

  constructor(call: Callable['call'], members: Callable['members'] = {}) {
    this.call = call;
    this.members = members;
  }
}

/** A date or a length of time. `toJSON` returns the text that Python prints for it. */
export abstract class TimeValue {
  abstract readonly ms: number;
  abstract readonly members: Readonly<Record<string, unknown>>;
  abstract toJSON(): string;
  abstract minus(other: TimeValue): TimeValue;
}

/** The result of `namespace()`. It is the only object whose attributes a template can set. */
export class Namespace {
  readonly values: Record<string, unknown>;

  constructor(values: Readonly<Record<string, unknown>>) {
    this.values = { ...values };
  }
}

/** A value that is only known on the host when a task runs, such as a command's output. */
export abstract class OnHost {
  /** A description for error messages. */
  abstract readonly label: string;
  /** Optional advice for error messages. */
  readonly hint: string = '';
  /** Returns an attribute or item that a template accesses. */
  abstract member(name: string): unknown;
}

/** Marks a parameter as omitted, like Ansible's `omit`. */
export const omit: object = Object.freeze({ toString: () => '__omit__' });

export type Dict = Readonly<Record<string, unknown>>;

export const isDict = (value: unknown): value is Dict =>
  typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value));

export const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

/** Returns the numeric value, or undefined if there is none. Booleans are 0 and 1, as in Python. */
export function numberIn(value: unknown): number | undefined {
  if (typeof value === 'number') return value;
  if (value instanceof Float) return value.value;
  return typeof value === 'boolean' ? Number(value) : undefined;
}

export const isFloat = (value: unknown): boolean =>
  value instanceof Float || (typeof value === 'number' && !Number.isInteger(value));

export const floatOf = (value: number): number | Float => (Number.isInteger(value) ? new Float(value) : value);

/** @throws JinjaError if the value is undefined or only known on the host */
export function assertKnown(value: unknown): void {
  if (value instanceof Undefined) throw new JinjaError('undefined', `${value.label} is undefined`);
  if (value instanceof OnHost) throw new JinjaError('on_host', `${value.label} is only known on the host${value.hint}`);
}

/** Recognizes the SDK's `Secret` without importing it, because hosts also run this engine and lack the SDK. */
export const isSecret = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && Symbol.toPrimitive in value && secretsIn(`${value}`).length > 0;

/** Returns the name of the secret that the value is or contains. */
const secretIn = (value: unknown): string | undefined =>
  typeof value === 'string' || isSecret(value) ? secretsIn(`${value}`)[0] : undefined;

/** @throws JinjaError `secret` if the value is or contains a secret */
export function assertNotSecret(value: unknown, operation: string): void {
  assertKnown(value);
  const name = secretIn(value);
  if (name !== undefined) {
    throw new JinjaError(
      'secret',
      `${operation} needs the value of secret ${name}, which is only available on the host`,
    );
  }
}

/** Applies Python's truthiness rules. */
export function isTrue(value: unknown): boolean {
  assertKnown(value);
  if (value === null || value === false || value === 0 || value === '') return false;
  if (value instanceof Float) return value.value !== 0;
  if (isList(value)) return value.length > 0;
  return isDict(value) ? Object.keys(value).length > 0 : true;
}

function numberText(value: number | Float): string {
  if (value instanceof Float)
    return Math.abs(value.value) < 1e16 ? value.value.toFixed(1) : pythonExponent(value.value);
  return Number.isInteger(value) ? value.toString() : pythonExponent(value);
}

/** Python uses an exponent sooner than JavaScript does, and gives it two digits: `1e-05`. */
const pythonExponent = (value: number): string =>
  (Math.abs(value) < 1e-4 || Math.abs(value) >= 1e16 ? value.toExponential() : value.toString()).replace(
    /e([+-])(\d)$/,
    'e$10$2',
  );

/** Python's `str(value)`. */
export function textOf(value: unknown): string {
  assertKnown(value);
  return typeof value === 'string' ? value : isSecret(value) ? `${value}` : representation(value);
}

/** Python's `repr(value)`, which is also how list items are printed. */
export function representation(value: unknown): string {
  assertNotSecret(value, 'converting a list or dictionary to a string');
  if (typeof value === 'string') return quoted(value);
  if (value === null) return 'None';
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value === 'number' || value instanceof Float) return numberText(value);
  if (isList(value)) return `[${value.map(representation).join(', ')}]`;
  if (isDict(value)) {
    return `{${Object.entries(value)
      .map(([key, item]) => `${quoted(key)}: ${representation(item)}`)
      .join(', ')}}`;
  }
  if (value === omit) return '__omit__';
  if (value instanceof TimeValue) return value.toJSON();
  throw new JinjaError('value', 'cannot convert a function to a string');
}

const CONTROLS: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t', '\\': '\\\\' };

// biome-ignore lint/suspicious/noControlCharactersInRegex: Python escapes them
const CONTROL = /[\\\u0000-\u001f\u007f]/g;

function quoted(text: string): string {
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'";
  const inner = text.replace(
    CONTROL,
    (char) => CONTROLS[char] ?? `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
  return `${quote}${quote === "'" ? inner.replaceAll("'", "\\'") : inner}${quote}`;
}

/** Python's `left == right`. */
export function isEqual(left: unknown, right: unknown): boolean {
  assertKnown(left);
  assertKnown(right);
  if (secretIn(left) !== undefined || secretIn(right) !== undefined) return isEqualSecret(left, right);
  const numbers = [numberIn(left), numberIn(right)];
  if (numbers[0] !== undefined && numbers[1] !== undefined) return numbers[0] === numbers[1];
  if (left instanceof TimeValue && right instanceof TimeValue) return left.ms === right.ms;
  if (isList(left) && isList(right)) {
    return left.length === right.length && left.every((item, i) => isEqual(item, right[i]));
  }
  if (isDict(left) && isDict(right)) {
    const names = Object.keys(left);
    return (
      names.length === Object.keys(right).length &&
      names.every((name) => Object.hasOwn(right, name) && isEqual(left[name], right[name]))
    );
  }
  return left === right;
}

/** A secret is known to be a non-empty string. Any comparison that needs more than that throws. */
function isEqualSecret(left: unknown, right: unknown): boolean {
  if (`${left}` === `${right}`) return true;
  if (secretIn(left) !== undefined && secretIn(right) === undefined && (typeof right !== 'string' || right === ''))
    return false;
  if (secretIn(right) !== undefined && secretIn(left) === undefined && (typeof left !== 'string' || left === ''))
    return false;
  assertNotSecret(left, 'the comparison');
  assertNotSecret(right, 'the comparison');
  return false;
}

/**
 * Compares like Python. Returns a negative number if `left` sorts first.
 * @throws JinjaError `value` if the values can't be ordered
 */
export function order(left: unknown, right: unknown): number {
  assertNotSecret(left, 'the comparison');
  assertNotSecret(right, 'the comparison');
  const numbers = [numberIn(left), numberIn(right)];
  if (numbers[0] !== undefined && numbers[1] !== undefined) return numbers[0] - numbers[1];
  if (left instanceof TimeValue && right instanceof TimeValue) return left.ms - right.ms;
  if (typeof left === 'string' && typeof right === 'string') return left < right ? -1 : Number(left > right);
  if (isList(left) && isList(right)) {
    const at = left.findIndex((item, i) => i >= right.length || !isEqual(item, right[i]));
    return at === -1 ? left.length - right.length : at >= right.length ? 1 : order(left[at], right[at]);
  }
  throw new JinjaError('value', `cannot compare ${representation(left)} with ${representation(right)}`);
}

/** Iterates like Python: a string yields its characters, and a dictionary its keys. */
export function itemsOf(value: unknown, operation = 'a loop'): readonly unknown[] {
  assertNotSecret(value, operation);
  if (isList(value)) return value;
  if (typeof value === 'string') return [...value];
  if (isDict(value)) return Object.keys(value);
  throw new JinjaError('value', `${representation(value)} is not a list`);
}

/** Python's `item in container`. */
export function isIn(item: unknown, container: unknown): boolean {
  assertNotSecret(container, 'the "in" operator');
  if (typeof container === 'string') {
    assertNotSecret(item, 'the "in" operator');
    if (typeof item !== 'string') throw new JinjaError('value', `${representation(item)} is not a string`);
    return container.includes(item);
  }
  return itemsOf(container).some((candidate) => isEqual(item, candidate));
}
