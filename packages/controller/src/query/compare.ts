import { matchesGlob } from '@rolecall/protocol';
import { compareRpmAsTyped } from '@rolecall/protocol/rpm-version';
import type { Plain } from '../store/fact-values/values-at.ts';
import { isIn } from './address.ts';
import { orderAsTyped, spellingsOf } from './debian-version.ts';
import type { Comparison, Literal } from './expression.ts';
import { numberOf } from './literal.ts';
import { truthOf } from './units.ts';

/**
 * Compares a fact with a literal using the operator `how`. Returns undefined if they are not comparable. `usesRpm` is
 * only called for versions that dpkg and rpm order differently.
 */
export function compares(
  fact: Plain,
  how: Comparison,
  value: Literal,
  usesRpm = (): boolean => false,
): boolean | undefined {
  const text = String(fact);
  if (how === '~')
    return (value.type === 'version' ? spellingsOf(text) : [text]).some((spelling) =>
      matchesGlob(value.text, spelling),
    );
  if (value.type === 'address' && how === '=') return isIn(text, value.text);
  if (how === '=' && value.separator !== undefined && hasItems(text, value.text, value.separator)) return true;
  const order = orderOf(fact, value, how === '=' || how === '!=', usesRpm);
  if (Number.isNaN(order)) return undefined;
  switch (how) {
    case '=':
      return order === 0;
    case '!=':
      return order !== 0;
    case '<':
      return order < 0;
    case '<=':
      return order <= 0;
    case '>':
      return order > 0;
    case '>=':
      return order >= 0;
  }
}

const hasItems = (list: string, items: string, separator: string): boolean =>
  items.split(separator).every((item) => list.split(separator).includes(item));

/** Returns a negative number, zero or a positive number, or NaN if the values are not comparable. */
function orderOf(fact: Plain, { type, text, number }: Literal, isEquality: boolean, usesRpm: () => boolean): number {
  if (typeof fact === 'boolean') return Number(fact) - (truthOf(text) ?? Number.NaN);
  if (typeof fact === 'number') return fact - (number ?? numberOf(text) ?? Number.NaN);
  if (type === 'version') {
    const [byDpkg, byRpm] = [Math.sign(orderAsTyped(fact, text)), compareRpmAsTyped(fact, text)];
    return byDpkg !== byRpm && usesRpm() ? byRpm : byDpkg;
  }
  // A day includes all its times, and a month all its days.
  if (type === 'time') return text.startsWith(fact) || fact.startsWith(text) ? 0 : naturalOrder(fact, text);
  if (fact === text) return 0;
  // A label or local fact may hold a quantity as text: 512MiB is less than 2GiB.
  const hasUnit = /\d[A-Za-z]+$/.test(fact) && /\d[A-Za-z]+$/.test(text);
  const difference = (numberOf(fact) ?? Number.NaN) - (number ?? Number.NaN);
  return type === undefined && !isEquality && hasUnit && !Number.isNaN(difference)
    ? difference
    : naturalOrder(fact, text);
}

/** Compares strings in natural order, so that 22.04 sorts after 9.10. */
function naturalOrder(a: string, b: string): number {
  const [left, right] = [segmentsOf(a), segmentsOf(b)];
  for (let at = 0; at < Math.max(left.length, right.length); at++) {
    const [x, y] = [left[at], right[at]];
    if (x === undefined || y === undefined) return x === undefined ? -1 : 1;
    const byNumber = /^\d/.test(x) && /^\d/.test(y) ? Number(x) - Number(y) : 0;
    if (byNumber !== 0) return byNumber;
    if (x !== y && !(/^\d/.test(x) && /^\d/.test(y))) return x < y ? -1 : 1;
  }
  // The strings differ only in leading zeros, but must not compare as equal.
  return a < b ? -1 : 1;
}

const segmentsOf = (text: string): readonly string[] => text.match(/\d+|\D+/g) ?? [];
