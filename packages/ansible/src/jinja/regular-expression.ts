import { JinjaError } from './error.ts';

const FLAGS = /^\(\?([aiLmsux]+)\)/;

/** An escape, a character class, a comment, the start of a named group, a reference to one, a count, or a character. */
const TOKEN =
  /\\(?:0[0-7]{0,2}|[0-7]{3}|.)|\[\^?\]?(?:\\.|[^\]\\])*\]|\(\?(?:#[^)]*\)|P<|P=\w+\))|\{(?:\d+|\d*,\d*)\}|./gsu;
const VERBOSE_TOKEN = new RegExp(`#[^\\n]*|${TOKEN.source}`, 'gsu');

type Table = Readonly<Record<string, string>>;

const [START, END, WORD] = ['(?<![\\s\\S])', '(?![\\s\\S])', '\\p{L}\\p{N}_'];
const BOUNDARY = `(?<=[${WORD}])(?![${WORD}])|(?<![${WORD}])(?=[${WORD}])`;
const SYNTAX: Table = { '\\A': START, '\\Z': END, '(?P<': '(?<', '{': '\\{', '}': '\\}', ']': '\\]', '\\-': '-' };
/** In Python, these cover all of Unicode. */
const IN_CLASS: Table = { '\\w': WORD, '\\d': '\\p{Nd}', '\\D': '\\P{Nd}' };
const UNICODE: Table = {
  ...IN_CLASS,
  '\\w': `[${WORD}]`,
  '\\W': `[^${WORD}]`,
  '\\b': `(?:${BOUNDARY})`,
  '\\B': `(?!${BOUNDARY})`,
};

/** In Python, only `\n` ends a line, and `$` also matches before a final one. */
const lineRules = (flags: string): Table => ({
  ...(flags.includes('m') ? { '^': '(?<![^\\n])', $: '(?![^\\n])' } : { $: '(?=\\n?$)' }),
  ...(!flags.includes('s') && { '.': '[^\\n]' }),
});

/** Rewrites the escapes that Python accepts but JavaScript rejects. */
function escapeOf(token: string): string {
  if (/^\\(0|[0-7]{3})/.test(token)) return `\\u{${Number.parseInt(token.slice(1), 8).toString(16)}}`;
  return token === '\\a' ? '\\x07' : token.replace(/^\\([^a-zA-Z\d^$\\.*+?()[\]{}|/-])/, '$1');
}

function translate(token: string, rules: Table, inClass: Table): string {
  if (token.startsWith('['))
    return token
      .replace(/^(\[\^?)\]/, '$1\\]')
      .replace(/\\(?:0[0-7]{0,2}|[0-7]{3}|.)/gs, (part) => inClass[part] ?? escapeOf(part));
  return (
    rules[token] ??
    escapeOf(token)
      .replace(/^\(\?#.*/s, '')
      .replace(/^\(\?P=(\w+)\)/, '\\k<$1>')
      .replace('{,', '{0,')
  );
}

/** The source and flags of a JavaScript regular expression. */
export interface Pattern {
  readonly source: string;
  readonly flags: string;
}

/**
 * Translates a Python regular expression to JavaScript.
 * @param isExact also follows Python on line breaks and Unicode, which makes the result hard to read
 * @throws JinjaError if JavaScript doesn't support the pattern
 */
export function fromPython(pattern: string, extraFlags = '', isExact = false): Pattern {
  const all = (FLAGS.exec(pattern)?.[1] ?? '') + extraFlags;
  const [isVerbose, isUnicode] = [all.includes('x'), isExact && !all.includes('a')];
  const rules = { ...SYNTAX, ...(isExact && lineRules(all)), ...(isUnicode && UNICODE) };
  const source = pattern
    .replace(FLAGS, '')
    .replace(isVerbose ? VERBOSE_TOKEN : TOKEN, (token) =>
      isVerbose && /^[\s#]/.test(token) ? '' : translate(token, rules, isUnicode ? IN_CLASS : {}),
    );
  const flags = [...new Set(all.match(/[ims]/g))].join('');
  try {
    return { source: new RegExp(source, `u${flags}`).source, flags };
  } catch {
    throw new JinjaError('unsupported', `regular expression ${pattern} is not valid in JavaScript`);
  }
}

export function expressionOf(pattern: string, flags = ''): RegExp {
  const translated = fromPython(pattern, flags, true);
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
