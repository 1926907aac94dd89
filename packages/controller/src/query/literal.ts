import { KEYWORDS, type Literal } from './expression.ts';
import { amountOf } from './units.ts';

/** Parses a value without knowing the fact's type. A quoted value is always text. */
export const literal = (text: string, quoted: boolean): Literal => ({
  text,
  number: quoted ? undefined : numberOf(text),
});

/** Returns a word's numeric value for an untyped fact: `5m` is five minutes, and `5M` five mebibytes. */
export function numberOf(text: string): number | undefined {
  if (text === 'true') return 1;
  if (text === 'false') return 0;
  return amountOf(text, 'duration') ?? amountOf(text, 'size');
}

/** Prints a literal so that it parses back to the same value. */
export function printLiteral({ text, number }: Literal): string {
  const plain =
    (number !== undefined || /^[^\s(),=!<>~"'\\]+$/.test(text)) && !KEYWORDS.has(text) && numberOf(text) === number;
  return plain ? text : `"${text.replaceAll(/["\\]/g, '\\$&')}"`;
}
