import { JinjaError } from './error.ts';
import { dictMethods, listMethods } from './methods.ts';
import { textMethods } from './text-methods.ts';
import {
  assertNotSecret,
  Callable,
  isDict,
  isList,
  Namespace,
  numberIn,
  OnHost,
  representation,
  TimeValue,
  textOf,
  Undefined,
} from './values.ts';

/** Evaluates `value.name`. Methods take precedence over items. */
export function attributeOf(value: unknown, name: string): unknown {
  return methodOf(value, name) ?? lookUp(value, name);
}

/** Evaluates `value[key]`. Items take precedence over methods. */
export function itemOf(value: unknown, key: unknown): unknown {
  assertNotSecret(key, 'a list or dictionary lookup');
  const found = lookUp(value, key);
  return found instanceof Undefined && typeof key === 'string' ? (methodOf(value, key) ?? found) : found;
}

function methodOf(value: unknown, name: string): Callable | undefined {
  const methods =
    typeof value === 'string' ? textMethods : isList(value) ? listMethods : isDict(value) ? dictMethods : {};
  const method = Object.hasOwn(methods, name) ? methods[name] : undefined;
  return method && new Callable((positional, named) => method(value as never, positional, named));
}

function lookUp(value: unknown, key: unknown): unknown {
  if (value instanceof Undefined) return new Undefined(labelOf(value.label, key));
  if (value instanceof OnHost) return value.member(textOf(key));
  assertNotSecret(value, 'accessing an attribute or item');
  const missing = new Undefined(labelOf('the value', key));
  if (value instanceof Namespace) return value.values[textOf(key)] ?? missing;
  if (value instanceof Callable || value instanceof TimeValue) return value.members[textOf(key)] ?? missing;
  if (isDict(value)) {
    const name = textOf(key);
    return Object.hasOwn(value, name) && value[name] !== undefined ? value[name] : missing;
  }
  const index = numberIn(key);
  if (index !== undefined && (isList(value) || typeof value === 'string')) return value.at(index) ?? missing;
  return missing;
}

const labelOf = (label: string, key: unknown): string =>
  typeof key === 'string' && /^\w+$/.test(key) ? `${label}.${key}` : `${label}[${representation(key)}]`;

/** Evaluates `value[from:to:step]`. */
export function sliceOf(value: unknown, from: unknown, to: unknown, step: unknown): unknown {
  assertNotSecret(value, 'slicing');
  if (typeof value !== 'string' && !isList(value)) {
    throw new JinjaError('value', `${representation(value)} cannot be sliced`);
  }
  const stride = numberIn(step) ?? 1;
  const items = [...value];
  const part = stride < 0 ? backwards(items, numberIn(from), numberIn(to)) : items.slice(numberIn(from), numberIn(to));
  const every = part.filter((_, i) => i % Math.abs(stride || 1) === 0);
  return typeof value === 'string' ? every.join('') : every;
}

function backwards(items: readonly unknown[], from: number | undefined, to: number | undefined): readonly unknown[] {
  const normalize = (index: number): number => (index < 0 ? items.length + index : index);
  const first = from === undefined ? items.length - 1 : normalize(from);
  const last = to === undefined ? -1 : normalize(to);
  return items.slice(Math.max(0, last + 1), first + 1).reverse();
}
