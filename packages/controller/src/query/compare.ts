import { fitsGlob } from '@rolecall/protocol';
import type { Plain } from '../facts/values-at.ts';
import { isIn } from './address.ts';
import { orderAsTyped, spellingsOf } from './debian-version.ts';
import type { Comparison, Literal } from './expression.ts';
import { numberOf } from './literal.ts';
import { truthOf } from './units.ts';

/** Returns whether a fact compares so with a value, or undefined if the two cannot be compared. */
export function compares(fact: Plain, how: Comparison, value: Literal): boolean | undefined {
  const text = String(fact);
  if (how === '~')
    return (value.type === 'version' ? spellingsOf(text) : [text]).some((one) => fitsGlob(value.text, one));
  if (value.type === 'address' && how === '=') return isIn(text, value.text);
  const order = orderOf(fact, value, how === '=' || how === '!=');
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

/** Returns a number below, at or above 0, or NaN if there is no order. */
function orderOf(fact: Plain, { type, text, number }: Literal, isEquality: boolean): number {
  if (typeof fact === 'boolean') return Number(fact) - (truthOf(text) ?? Number.NaN);
  if (typeof fact === 'number') return fact - (number ?? numberOf(text) ?? Number.NaN);
  if (type === 'version') return orderAsTyped(fact, text);
  // A day includes all its times, and a month all its days.
  if (type === 'time') return text.startsWith(fact) || fact.startsWith(text) ? 0 : naturalOrder(fact, text);
  if (fact === text) return 0;
  // A label or a local fact may hold an amount as text: 512MiB is less than 2GiB.
  const hasUnit = /\d[A-Za-z]+$/.test(fact) && /\d[A-Za-z]+$/.test(text);
  const difference = (numberOf(fact) ?? Number.NaN) - (number ?? Number.NaN);
  return type === undefined && !isEquality && hasUnit && !Number.isNaN(difference)
    ? difference
    : naturalOrder(fact, text);
}

/** Orders text with numbers in it as people count: 22.04 after 9.10. */
function naturalOrder(a: string, b: string): number {
  const [left, right] = [piecesOf(a), piecesOf(b)];
  for (let at = 0; at < Math.max(left.length, right.length); at++) {
    const [x, y] = [left[at], right[at]];
    if (x === undefined || y === undefined) return x === undefined ? -1 : 1;
    const byNumber = /^\d/.test(x) && /^\d/.test(y) ? Number(x) - Number(y) : 0;
    if (byNumber !== 0) return byNumber;
    if (x !== y && !(/^\d/.test(x) && /^\d/.test(y))) return x < y ? -1 : 1;
  }
  // Alike but for leading zeros: not the same text all the same.
  return a < b ? -1 : 1;
}

const piecesOf = (text: string): readonly string[] => text.match(/\d+|\D+/g) ?? [];
