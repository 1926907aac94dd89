import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import { formatted } from '../evaluate.ts';
import { expressionOf, replacementOf } from '../regular-expression.ts';
import { capitalized, split, titled } from '../text-methods.ts';
import { type Dict, isDict, isList, isTrue, itemsOf, numberIn, textOf } from '../values.ts';

const onText =
  (work: (text: string) => unknown): Applied =>
  (value) =>
    work(textOf(value));

const flagsOf = (ignoreCase: unknown, multiline: unknown): string =>
  `${ignoreCase === true ? 'i' : ''}${multiline === true ? 'm' : ''}`;

const everywhere = (pattern: RegExp): RegExp => new RegExp(pattern, `g${pattern.flags}`);

function indented(text: string, width: string, first: boolean, blank: boolean): string {
  const [start = '', ...rest] = text.split('\n');
  const lines = rest.map((line) => (line === '' && !blank ? line : width + line));
  return [first ? width + start : start, ...lines].join('\n');
}

/** Comment styles: the opening line, the prefix of each line, and the closing line. */
const DECORATIONS: Readonly<Record<string, readonly [begin: string, each: string, end: string]>> = {
  plain: ['', '# ', ''],
  erlang: ['', '% ', ''],
  c: ['', '// ', ''],
  cblock: ['/*', ' * ', ' */'],
  xml: ['<!--', ' - ', '-->'],
};

function comment(text: string, style: string, named: Dict): string {
  if (named.newline !== undefined) throw new JinjaError('unsupported', 'comment(newline=…) is not supported');
  const option = (name: string, fallback: string) => (named[name] === undefined ? fallback : textOf(named[name]));
  const [begin, fallback, end] = DECORATIONS[style] ?? ['', '# ', ''];
  const decoration = option('decoration', fallback);
  const edge = decoration.trimEnd();
  const prefix = option('prefix', edge);
  const line = prefix === '' || prefix === '\n' ? prefix : `${prefix}\n`;
  const lines = text.split('\n');
  const body = lines
    .map((content, i) => (content === '' && i < lines.length - 1 ? edge : decoration + content))
    .join('\n');
  const [beginning, ending] = [option('beginning', begin), option('end', end)];
  return [
    beginning && `${beginning}\n`,
    line.repeat(numberIn(named.prefix_count) ?? 1),
    body,
    `\n${option('postfix', edge)}`.repeat(numberIn(named.postfix_count) ?? 1),
    ending && `\n${ending}`,
  ].join('');
}

/** Equivalent to Python's `shlex.quote`. */
const quote = (text: string): string =>
  text === '' ? "''" : /[^\w@%+=:,./-]/.test(text) ? `'${text.replaceAll("'", `'"'"'`)}'` : text;

const encoded = (text: string): string =>
  encodeURIComponent(text)
    .replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%2F', '/');

const formEncoded = (value: unknown): string => encoded(textOf(value)).replaceAll('/', '%2F').replaceAll('%20', '+');

function wrapped(text: string, width: number, breaksWords: boolean): string {
  const lines: string[] = [];
  for (const line of text.split('\n')) {
    let current = '';
    for (const option of line.split(/\s+/)) {
      if (current !== '' && current.length + option.length + 1 > width) {
        lines.push(current);
        current = '';
      }
      current = current === '' ? option : `${current} ${option}`;
      while (breaksWords && current.length > width) {
        lines.push(current.slice(0, width));
        current = current.slice(width);
      }
    }
    lines.push(current);
  }
  return lines.join('\n');
}

function truncated(text: string, length: number, killWords: boolean, end: string, leeway: number): string {
  if (text.length <= length + leeway) return text;
  const cut = text.slice(0, length - end.length);
  return `${killWords ? cut : cut.slice(0, Math.max(0, cut.lastIndexOf(' ')) || cut.length)}${end}`;
}

export const textFilters: Readonly<Record<string, Applied>> = {
  string: onText((text) => text),
  to_text: onText((text) => text),
  upper: onText((text) => text.toUpperCase()),
  lower: onText((text) => text.toLowerCase()),
  title: onText(titled),
  capitalize: onText(capitalized),
  trim: (value, [characters]) => {
    const among = characters === undefined ? undefined : textOf(characters);
    if (among === undefined) return textOf(value).trim();
    const isTrimmed = (char: string | undefined) => char !== undefined && among.includes(char);
    let text = textOf(value);
    while (isTrimmed(text[0])) text = text.slice(1);
    while (isTrimmed(text.at(-1))) text = text.slice(0, -1);
    return text;
  },
  replace: (value, [from, to, max]) => {
    let left = numberIn(max) ?? Number.POSITIVE_INFINITY;
    return textOf(value).replaceAll(textOf(from), (found) => (left-- > 0 ? textOf(to) : found));
  },
  indent: (value, [width = 4, first, blank], named) => {
    const by = named.width ?? width;
    const sign = typeof by === 'string' ? by : ' '.repeat(numberIn(by) ?? 4);
    return indented(textOf(value), sign, isTrue(named.first ?? first ?? false), isTrue(named.blank ?? blank ?? false));
  },
  center: (value, [width = 80]) => {
    const text = textOf(value);
    const room = Math.max(0, (numberIn(width) ?? 80) - text.length);
    return `${' '.repeat(Math.floor(room / 2))}${text}${' '.repeat(Math.ceil(room / 2))}`;
  },
  wordwrap: (value, [width = 79, breaksWords = true], named) =>
    wrapped(textOf(value), numberIn(named.width ?? width) ?? 79, isTrue(named.break_long_words ?? breaksWords)),
  truncate: (value, [length = 255, killWords = false, end = '...', leeway = 5], named) =>
    truncated(
      textOf(value),
      numberIn(named.length ?? length) ?? 255,
      isTrue(named.killwords ?? killWords),
      textOf(named.end ?? end),
      numberIn(named.leeway ?? leeway) ?? 5,
    ),
  wordcount: onText((text) => text.split(/\s+/).filter((option) => option !== '').length),
  format: (value, positional, named) =>
    formatted(textOf(value), Object.keys(named).length === 0 ? positional : [named]),
  split: (value, [separator, max]) => split(textOf(value), separator, max),
  quote: (value) => quote(value === null ? '' : textOf(value)),
  comment: (value, [style = 'plain'], named) => comment(textOf(value), textOf(style), named),
  urlencode: (value) => {
    if (typeof value === 'string') return encoded(value);
    const entries = isDict(value) ? Object.entries(value) : isList(value) ? value.map((pair) => itemsOf(pair)) : [];
    if (entries.length === 0) return encoded(textOf(value));
    return entries.map(([name, item]) => `${formEncoded(name)}=${formEncoded(item)}`).join('&');
  },
  regex_replace: (value, [pattern = '', to = ''], { ignorecase, multiline }) =>
    textOf(value).replace(
      everywhere(expressionOf(textOf(pattern), flagsOf(ignorecase, multiline))),
      replacementOf(textOf(to)),
    ),
  regex_search: (value, [pattern, ...groups], { ignorecase, multiline }) => {
    const found = expressionOf(textOf(pattern), flagsOf(ignorecase, multiline)).exec(textOf(value));
    if (found === null) return null;
    const picked = groups.map((group) => {
      const name = textOf(group)
        .replace(/^\\g?<?/, '')
        .replace(/>$/, '');
      return /^\d+$/.test(name) ? (found[Number(name)] ?? null) : (found.groups?.[name] ?? null);
    });
    return picked.length === 0 ? found[0] : picked;
  },
  regex_findall: (value, [pattern], { ignorecase, multiline }) => {
    const flags = flagsOf(ignorecase, multiline);
    const all = textOf(value).matchAll(everywhere(expressionOf(textOf(pattern), flags)));
    return [...all].map(([whole, ...groups]) =>
      groups.length > 1 ? groups.map((group) => group ?? '') : groups.length === 1 ? (groups[0] ?? '') : whole,
    );
  },
  regex_escape: onText((text) => text.replace(/[\\^$.*+?()[\]{}|\-#&~\s]/g, '\\$&')),
};
