import { randomInt } from 'node:crypto';
import { JinjaError } from './jinja/error.ts';
import type { Dict } from './jinja/values.ts';

export const NOT_PLAIN = 'this lookup is not a plain password';
const MAX_LENGTH = 4096;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
/** As in Python's `string` module. Without `{`, no password looks like Jinja. */
const CHARACTER_SETS: Readonly<Record<string, string>> = {
  ascii_lowercase: LETTERS,
  ascii_uppercase: LETTERS.toUpperCase(),
  ascii_letters: LETTERS + LETTERS.toUpperCase(),
  digits: '0123456789',
  hexdigits: '0123456789abcdefABCDEF',
  octdigits: '01234567',
  punctuation: '!"#$%&\'()*+,-./:;<=>?@[\\]^_`|}~',
};

/**
 * Parses the arguments of the `password` lookup, and returns the name of its file and a generator.
 * @throws JinjaError for options other than `length` and `chars`
 */
export function passwordTerm(term: string, named: Dict): { name: string; generate: () => string } {
  const [name = '', ...words] = term.trim().split(/\s+/);
  const inline: Dict = Object.fromEntries(words.map((word) => word.split(/=(.*)/)));
  const { length = 20, chars = 'ascii_letters,digits', ...others } = { ...named, ...inline };
  const size = Number(length);
  if (
    Object.keys(others).length > 0 ||
    /printable|whitespace|^,*$/.test(String(chars)) ||
    !(size > 0 && size <= MAX_LENGTH)
  )
    throw new JinjaError('unsupported', NOT_PLAIN);
  const characters = String(chars)
    .split(',')
    .map((set) => CHARACTER_SETS[set] ?? set)
    .join('');
  return {
    name,
    generate: () => Array.from({ length: size }, () => characters.charAt(randomInt(characters.length))).join(''),
  };
}
