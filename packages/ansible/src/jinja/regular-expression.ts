import { JinjaError } from './error.ts';

const FLAGS = /^\(\?([aiLmsux]+)\)/;

/** Redundant escapes that Python accepts but JavaScript rejects. */
const REDUNDANT_ESCAPE = /\\([^\w\s^$\\.*+?()[\]{}|/-])|\\(-)/g;

/** Removes redundant escapes, but keeps `\-` inside character classes. */
const stripRedundantEscapes = (pattern: string): string =>
  pattern
    .split(/((?<!\\)\[(?:\\.|[^\]\\])*\])/)
    .map((part, i) =>
      i % 2 === 1 ? part.replace(/\\([^\w\s^$\\.*+?()[\]{}|/-])/g, '$1') : part.replace(REDUNDANT_ESCAPE, '$1$2'),
    )
    .join('');

/** The source and flags of a JavaScript regular expression. */
export interface Pattern {
  readonly source: string;
  readonly flags: string;
}

/**
 * Translates a Python regular expression to JavaScript.
 * @throws JinjaError if JavaScript doesn't support the pattern
 */
export function fromPython(pattern: string, extraFlags = ''): Pattern {
  const inlineFlags = FLAGS.exec(pattern)?.[1] ?? '';
  const source = stripRedundantEscapes(
    pattern
      .replace(FLAGS, '')
      .replaceAll('(?P<', '(?<')
      .replace(/\(\?P=(\w+)\)/g, '\\k<$1>')
      .replaceAll('\\Z', '(?![\\s\\S])')
      .replaceAll('\\A', '(?<![\\s\\S])'),
  );
  const flags = [...new Set([...inlineFlags, ...extraFlags].filter((flag) => 'ims'.includes(flag)))].join('');
  try {
    return { source: new RegExp(source, `u${flags}`).source, flags };
  } catch {
    throw new JinjaError('value', `regular expression ${pattern} is not valid in JavaScript`);
  }
}

export function expressionOf(pattern: string, flags = ''): RegExp {
  const translated = fromPython(pattern, flags);
  return new RegExp(translated.source, `u${translated.flags}`);
}

/** Translates `\1` and `\g<name>` in a Python replacement string to JavaScript syntax. */
export const replacementOf = (text: string): string =>
  // A single pass keeps an escaped backslash from starting another escape.
  text.replaceAll('$', '$$$$').replace(/\\(?:g<(\w+)>|([1-9]\d?)|([nrt\\]))/g, (_, name, number, char) => {
    if (char !== undefined) return { n: '\n', r: '\r', t: '\t' }[char as string] ?? char;
    const group: string = name ?? number;
    if (!/^\d+$/.test(group)) return `$<${group}>`;
    // With two digits, a digit that follows cannot become part of the number.
    return Number(group) === 0 ? '$&' : `$${group.padStart(2, '0')}`;
  });
