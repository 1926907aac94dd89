import { JinjaError } from '../jinja/error.ts';
import { factIn } from '../jinja/names.ts';
import type { Expression } from '../jinja/nodes.ts';
import { textParts } from '../jinja/parse-cache.ts';
import { readExpression } from '../jinja/read-template.ts';
import { Float, isDict, isList } from '../jinja/values.ts';
import type { Code } from './code.ts';
import { allComments, type Comments } from './comments.ts';
import { VaultText } from './read-yaml.ts';

/** The names that are in scope for an expression. */
export interface Locals {
  /** Variables of enclosing loops. They are also variables in the generated code. */
  readonly loops: readonly string[];
  /** Variables whose values are only known on the host. */
  readonly onHost: ReadonlySet<string>;
  /** Registered task results. Their members can't be accessed as plain properties. */
  readonly results: ReadonlySet<string>;
}

const IDENTIFIER = /^[A-Za-z_]\w*$/;
/** Attribute names that are special in JavaScript or are methods in Python. */
const METHODS = new Set(
  `items keys values get update pop copy append extend insert remove index count sort reverse split join strip lstrip rstrip
  startswith endswith replace upper lower title capitalize format find constructor length toString valueOf hasOwnProperty`.split(
    /\s+/,
  ),
);

export const literal = (text: string): string => {
  const inner = text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n').replaceAll('\r', '\\r').replaceAll('\t', '\\t');
  return text.includes("'") && !text.includes('"') ? `"${inner}"` : `'${inner.replaceAll("'", "\\'")}'`;
};

/** Longer strings with line breaks are written with one line of code for each of their lines. */
const MAX_INLINE_TEXT = 80;

const joinedLines = (text: string, codeOf: (line: string) => string): string =>
  text.length > MAX_INLINE_TEXT && /\n./.test(text)
    ? `[${text.split('\n').map(codeOf).join(', ')}].join('\\n')`
    : codeOf(text);

/** Translates an expression to TypeScript. Returns undefined if there is no exact equivalent. */
export function simpleExpression(node: Expression, locals: Locals): string | undefined {
  switch (node.is) {
    case 'literal':
      return typeof node.value === 'string' ? literal(node.value) : node.float ? undefined : JSON.stringify(node.value);
    case 'name':
      if (node.name === 'omit') return 'omit';
      if (locals.onHost.has(node.name) || locals.results.has(node.name)) return undefined;
      return locals.loops.includes(node.name) ? node.name : `vars.${node.name}`;
    case 'attribute': {
      if (factIn(node)?.some((name) => locals.onHost.has(name))) return undefined;
      const operand = simpleExpression(node.of, locals);
      return operand === undefined || METHODS.has(node.name) || node.of.is === 'literal'
        ? undefined
        : `${operand}.${node.name}`;
    }
    case 'item': {
      if (factIn(node)?.some((name) => locals.onHost.has(name))) return undefined;
      const operand = simpleExpression(node.of, locals);
      if (operand === undefined || node.key.is !== 'literal' || node.of.is === 'literal') return undefined;
      const { value } = node.key;
      if (typeof value === 'number') return value >= 0 ? `${operand}[${value}]` : undefined;
      if (typeof value !== 'string' || METHODS.has(value)) return undefined;
      return IDENTIFIER.test(value) ? `${operand}.${value}` : `${operand}[${literal(value)}]`;
    }
    default:
      return undefined;
  }
}

/** Generates code for an expression: plain TypeScript if possible, otherwise a `t.jinja()` call. */
export function expressionCode(source: string, locals: Locals): string {
  return simpleExpression(readExpression(source, true), locals) ?? `t.jinja(${literal(source.trim())})`;
}

/** Generates code for a string that may contain Jinja. */
function textCode(text: string, locals: Locals): string {
  if (!/\{[{%#]/.test(text)) return joinedLines(text, literal);
  const parts = textParts(text);
  const [only] = parts;
  if (parts.length === 1 && only?.is === 'print') return expressionCode(only.code, locals);
  if (parts.some(({ is }) => is !== 'text' && is !== 'print')) return `t.fill(${joinedLines(text, literal)})`;
  const filled = parts.map((part) => {
    if (part.is === 'text') return part.text.replace(/[\\`]|\$\{/g, '\\$&').replaceAll('\n', '\\n');
    return part.is === 'print' ? `\${${expressionCode(part.code, locals)}}` : '';
  });
  return `text\`${filled.join('')}\``;
}

const isMode = (value: unknown, name: string): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && /mode$/.test(name);

export const key = (name: string): string => (IDENTIFIER.test(name) ? name : literal(name));

/**
 * Generates code for a value. File modes are written in octal.
 * @throws JinjaError if the value can't be parsed
 */
export function valueCode(value: unknown, locals: Locals, name = ''): string {
  if (typeof value === 'string') return textCode(value, locals);
  if (value instanceof Float) return literal(value.toJSON());
  if (value instanceof VaultText)
    throw new JinjaError('unsupported', 'values encrypted with ansible-vault are not supported');
  if (isMode(value, name)) return `0o${value.toString(8)}`;
  if (isList(value)) return `[${value.map((item) => valueCode(item, locals, name)).join(', ')}]`;
  if (isDict(value)) {
    const entries = Object.entries(value).map(
      ([property, item]) => `${key(property)}: ${valueCode(item, locals, property)}`,
    );
    return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
  }
  return JSON.stringify(value) ?? 'undefined';
}

/** Generates code for each entry of an object. */
export const entriesCode = (
  values: Readonly<Record<string, unknown>>,
  locals: Locals,
): readonly (readonly [string, string])[] =>
  Object.entries(values).map(([name, value]) => [key(name), valueCode(value, locals, name)] as const);

/** Code that `dataCode` writes unchanged. */
export class SourceCode {
  readonly code: string;

  constructor(code: string) {
    this.code = code;
  }
}

/** Returns `name: `, or nothing for a shorthand property. */
export const labelOf = (name: string, value: unknown): string =>
  value instanceof SourceCode && value.code === name ? '' : `${key(name)}: `;

/**
 * Writes `before`, a literal for a value, and `after`. Lists and objects that are too long, or that have comments, get
 * one entry per line.
 */
export function writeData(
  code: Code,
  before: string,
  value: unknown,
  after: string,
  comments?: Comments,
  name = '',
): void {
  const line = `${before}${dataCode(value, name)}${after}`;
  const hasInnerComments = allComments(comments).length > (comments?.before.length ?? 0);
  code.comments(comments?.before);
  if ((code.fits(line) && !hasInnerComments) || !(isList(value) || isDict(value))) {
    code.line(line);
    return;
  }
  const entries = () => {
    for (const [property, item] of Object.entries(value)) {
      const [label, itemName] = isList(value) ? ['', name] : [labelOf(property, item), property];
      writeData(code, label, item, ',', comments?.children.get(property), itemName);
    }
    code.comments(comments?.after);
  };
  const [open, close] = isList(value) ? '[]' : '{}';
  code.block(`${before}${open}`, entries, `${close}${after}`);
}

/** Generates a literal for a value. Jinja in its strings is kept verbatim, to be evaluated later. */
export function dataCode(value: unknown, name = ''): string {
  if (typeof value === 'string') return joinedLines(value, literal);
  if (value instanceof Float) return literal(`{{ ${value.toJSON()} }}`);
  if (value instanceof SourceCode) return value.code;
  if (value instanceof VaultText) return `todo('encrypted with ansible-vault: pass it from the site with secret()')`;
  if (isMode(value, name)) return `0o${value.toString(8)}`;
  if (isList(value)) return `[${value.map((item) => dataCode(item, name)).join(', ')}]`;
  if (isDict(value)) {
    if (Object.keys(value).length === 0) return '{}';
    return `{ ${Object.entries(value)
      .map(([property, item]) => `${labelOf(property, item)}${dataCode(item, property)}`)
      .join(', ')} }`;
  }
  return JSON.stringify(value) ?? 'undefined';
}
