/** Reads the subset of YAML that cassandra.yaml files use. Anything else, such as an anchor, is an error. */

interface Line {
  readonly indent: number;
  readonly text: string;
}

const QUOTED = String.raw`"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'`;
const KEY = new RegExp(String.raw`^(${QUOTED}|[\w.-]+)\s*:(?:\s+(.*))?$`);
const PLAIN = String.raw`(?! )(?:[^\s[\]{},:]|:(?![\s[{"'])| +(?=[^\s[\]{},:]))+`;
const FLOW_TOKEN = new RegExp(String.raw`${QUOTED}|[[\]{},:]|${PLAIN}`, 'g');
const COMMENT = new RegExp(String.raw`((?<=^|[\s[{,:])(?:${QUOTED}))|(?:^|\s)#.*`, 'g');

function unsupported(text: string): never {
  throw new SyntaxError(`unsupported YAML near "${text.slice(0, 40)}"`);
}

function scalar(text: string): unknown {
  if (new RegExp(`^(?:${QUOTED})$`).test(text)) {
    return text.startsWith('"') ? JSON.parse(text) : text.slice(1, -1).replaceAll("''", "'");
  }
  if (/^["'&*!|>[\]{},]/.test(text)) unsupported(text);
  if (/^(|~|null)$/i.test(text)) return null;
  if (/^(true|yes|on|false|no|off)$/i.test(text)) return /^(true|yes|on)$/i.test(text);
  const isNumber = /^-?(0|[1-9]\d{0,14})(\.\d+)?$/.test(text);
  return isNumber ? Number(text) : text;
}

/** Consumes one value in brackets or braces, or a scalar inside them. */
function flow(tokens: string[]): unknown {
  const first = tokens.shift() ?? unsupported('the end of a list');
  const close = { '[': ']', '{': '}' }[first];
  if (close === undefined) return scalar(first);
  const entries: [unknown, unknown][] = [];
  while (tokens[0] !== close) {
    const item = flow(tokens);
    if (first === '{' && tokens.shift() !== ':') unsupported(String(item));
    entries.push([item, first === '{' ? flow(tokens) : undefined]);
    if (tokens[0] === ',') tokens.shift();
  }
  tokens.shift();
  return first === '{' ? Object.fromEntries(entries) : entries.map(([item]) => item);
}

/** Parses the value that starts with `text`. One in brackets may continue on the following lines. */
function inline(text: string, lines: Line[]): unknown {
  if (!/^[[{]/.test(text)) return scalar(text);
  const tokensOf = (part: string): string[] => part.match(FLOW_TOKEN) ?? [];
  const tokens = tokensOf(text);
  const count = (...marks: readonly string[]): number => tokens.filter((token) => marks.includes(token)).length;
  while (count('[', '{') > count(']', '}')) tokens.push(...tokensOf(lines.shift()?.text ?? unsupported(text)));
  const value = flow(tokens);
  return tokens.length === 0 ? value : unsupported(text);
}

const isItem = (line: Line | undefined): boolean => /^-( |$)/.test(line?.text ?? '');

function list(lines: Line[], indent: number): readonly unknown[] {
  const items: unknown[] = [];
  while (lines[0]?.indent === indent && isItem(lines[0])) {
    const { text } = lines.shift() as Line;
    const rest = text.slice(1).trimStart();
    if (rest !== '') lines.unshift({ indent: indent + text.length - rest.length, text: rest });
    items.push((lines[0]?.indent ?? 0) > indent ? block(lines) : null);
  }
  return items;
}

function mapping(lines: Line[], indent: number): Readonly<Record<string, unknown>> {
  const entries: [unknown, unknown][] = [];
  while (lines[0]?.indent === indent) {
    const { text } = lines.shift() as Line;
    const [, key = '', value] = KEY.exec(text) ?? unsupported(text);
    const next = lines[0] as Line | undefined;
    const isNested = next !== undefined && (next.indent > indent || (next.indent === indent && isItem(next)));
    entries.push([scalar(key), value !== undefined ? inline(value, lines) : isNested ? block(lines) : null]);
  }
  return Object.fromEntries(entries);
}

function block(lines: Line[]): unknown {
  const first = lines[0] as Line;
  if (isItem(first)) return list(lines, first.indent);
  return KEY.test(first.text) ? mapping(lines, first.indent) : inline((lines.shift() as Line).text, lines);
}

/**
 * Parses the lines of a cassandra.yaml.
 * @throws SyntaxError
 */
export function parseYaml(source: readonly string[]): Readonly<Record<string, unknown>> {
  const lines = source
    .map((line) => line.replace(COMMENT, '$1').trimEnd())
    .filter((line) => line !== '' && line !== '---')
    .map((line) => ({ indent: line.search(/\S/), text: line.trimStart() }));
  const settings = mapping(lines, lines[0]?.indent ?? 0);
  return lines[0] === undefined ? settings : unsupported(lines[0].text);
}
