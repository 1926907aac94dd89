import { posix } from 'node:path';
import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import {
  Float,
  floatOf,
  isList,
  isTrue,
  itemsOf,
  numberIn,
  omit,
  representation,
  textOf,
  Undefined,
} from '../values.ts';

/** Converts like Python's `int()`, which allows whitespace around the number. Returns `fallback` on failure. */
function toInteger(value: unknown, fallback: unknown, base: number): unknown {
  const number = numberIn(value);
  if (number !== undefined) return Math.trunc(number);
  if (typeof value !== 'string') return fallback;
  const text = value.trim().replaceAll('_', '');
  if (base !== 10) {
    const prefixBase = { '0x': 16, '0o': 8, '0b': 2 }[text.slice(0, 2).toLowerCase()] ?? 10;
    const parsed = Number.parseInt(text.replace(/^0[xob]/i, ''), base || prefixBase);
    return Number.isNaN(parsed) ? fallback : parsed;
  }
  return /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(text) ? Math.trunc(Number(text)) : fallback;
}

function toFloat(value: unknown, fallback: unknown): unknown {
  const number = numberIn(value) ?? (typeof value === 'string' && value.trim() !== '' ? Number(value) : Number.NaN);
  return Number.isNaN(number) ? fallback : floatOf(number);
}

const TRUE_VALUES: readonly unknown[] = ['yes', 'on', '1', 'true', 1];

/** Ansible's `bool` filter. Anything that isn't a known spelling of true is false. */
export const toBoolean = (value: unknown): unknown =>
  value === null || typeof value === 'boolean'
    ? value
    : TRUE_VALUES.includes(typeof value === 'string' ? value.toLowerCase() : value);

/** Rounds like Python, with ties to even. */
function rounded(value: number, digits: number, method: string): number {
  const scale = 10 ** digits;
  const scaled = value * scale;
  if (method === 'ceil') return Math.ceil(scaled) / scale;
  if (method === 'floor') return Math.floor(scaled) / scale;
  const nearest = Math.round(scaled);
  const isHalf = Math.abs(scaled - Math.trunc(scaled)) === 0.5;
  return (isHalf ? 2 * Math.round(scaled / 2) : nearest) / scale;
}

const UNITS = 'BKMGTPEZY';

function toBytes(text: string, unit: unknown): number {
  const found = /^\s*(\d+(?:\.\d+)?)\s*([A-Za-z]*)\s*$/.exec(text);
  const name = found?.[2] || (unit === undefined ? 'B' : textOf(unit));
  const power = UNITS.indexOf(name.charAt(0).toUpperCase());
  if (found === null || power === -1) throw new JinjaError('value', `invalid size ${representation(text)}`);
  return Math.round(Number(found[1]) * 1024 ** power);
}

function humanSize(size: number, isBits: boolean, unit: unknown): string {
  const requestedUnit = unit === undefined || unit === null ? undefined : textOf(unit).toUpperCase();
  const power =
    requestedUnit === undefined
      ? Math.max(
          0,
          [...UNITS].findLastIndex((_, i) => size >= 1024 ** i),
        )
      : Math.max(0, UNITS.indexOf(requestedUnit.charAt(0)));
  const name = power === 0 ? (isBits ? 'bits' : 'Bytes') : `${UNITS[power]}${isBits ? 'b' : 'B'}`;
  return `${(size / 1024 ** power).toFixed(2)} ${name}`;
}

const requireNumber = (value: unknown): number => {
  const number = numberIn(value);
  if (number === undefined) throw new JinjaError('value', `${representation(value)} is not a number`);
  return number;
};

export const pathFilters: Readonly<Record<string, Applied>> = {
  basename: (value) => textOf(value).replace(/^.*\//, ''),
  dirname: (value) => {
    const head = textOf(value).replace(/[^/]*$/, '');
    return /^\/+$/.test(head) ? head : head.replace(/\/+$/, '');
  },
  splitext: (value) => {
    const { ext } = posix.parse(textOf(value));
    return [textOf(value).slice(0, textOf(value).length - ext.length), ext];
  },
  path_join: (value) =>
    (isList(value) ? value : [value])
      .map(textOf)
      .reduce((path, part) => (part.startsWith('/') || path === '' ? part : `${path.replace(/\/$/, '')}/${part}`), ''),
  relpath: (value, [from = '.']) => posix.relative(textOf(from), textOf(value)),
  normpath: (value) => posix.normalize(textOf(value)).replace(/(.)\/$/, '$1'),
};

export const numberFilters: Readonly<Record<string, Applied>> = {
  int: (value, [fallback = 0, base = 10], named) =>
    toInteger(value, named.default ?? fallback, numberIn(named.base ?? base) ?? 10),
  float: (value, [fallback = new Float(0)], named) => toFloat(value, named.default ?? fallback),
  bool: toBoolean,
  abs: (value) => Math.abs(requireNumber(value)),
  round: (value, [digits = 0, method = 'common'], named) =>
    floatOf(rounded(requireNumber(value), numberIn(named.precision ?? digits) ?? 0, textOf(named.method ?? method))),
  pow: (value, [exponent]) => floatOf(requireNumber(value) ** requireNumber(exponent)),
  root: (value, [base = 2]) => floatOf(requireNumber(value) ** (1 / requireNumber(base))),
  log: (value, [base = Math.E]) => floatOf(Math.log(requireNumber(value)) / Math.log(requireNumber(base))),
  human_readable: (value, [isBits = false, unit], named) =>
    humanSize(requireNumber(value), isTrue(named.isbits ?? isBits), named.unit ?? unit),
  human_to_bytes: (value, [unit], named) => toBytes(textOf(value), named.default_unit ?? unit),
};

export const choiceFilters: Readonly<Record<string, Applied>> = {
  default: (value, [fallback = '', alsoFalse = false], named) => {
    const isMissing = value instanceof Undefined || (isTrue(named.boolean ?? alsoFalse) && !isTrue(value));
    return isMissing ? (named.default_value ?? fallback) : value;
  },
  mandatory: (value) => {
    if (!(value instanceof Undefined)) return value;
    throw new JinjaError('undefined', `mandatory variable ${value.label} is undefined`);
  },
  ternary: (value, [yes, no, ofNone]) => (value === null && ofNone !== undefined ? ofNone : isTrue(value) ? yes : no),
  attr: (value, [name]) => itemsOf([value]).map((object) => (object as Record<string, unknown>)[textOf(name)])[0],
  undef: (_, [hint = 'it']) => new Undefined(textOf(hint)),
  omit: () => omit,
  // A no-op, because this engine has no autoescaping.
  safe: (value) => value,
  pprint: (value) => representation(value),
  forceescape: (value) => escaped(textOf(value)),
  escape: (value) => escaped(textOf(value)),
  e: (value) => escaped(textOf(value)),
};

const ESCAPED: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&#34;',
  "'": '&#39;',
};
export const escaped = (text: string): string => text.replace(/[&<>"']/g, (char) => ESCAPED[char] ?? char);
