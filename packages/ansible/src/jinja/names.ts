import { JinjaError } from './error.ts';
import { HOST_VALUE, needsHost } from './host-filters.ts';
import type { Expression } from './nodes.ts';
import { textParts } from './parse-cache.ts';
import { readExpression } from './read-template.ts';
import { isDict, isList } from './values.ts';

/** Treats `a.get(b)` as `a[b]`. */
export const asItem = (node: Expression): Expression =>
  node.is === 'call' && node.of.is === 'attribute' && node.of.name === 'get' && node.args.positional[0]
    ? { is: 'item', of: node.of.of, key: node.args.positional[0] }
    : node;

/** Returns the variables that an expression reads. */
export function namesIn(node: unknown): readonly string[] {
  if (typeof node !== 'object' || node === null) return [];
  const fact = 'is' in node ? factIn(asItem(node as Expression)) : undefined;
  const own =
    'is' in node && node.is === 'name' && 'name' in node
      ? [String(node.name)]
      : (fact ?? []).flatMap((name) => [name, `ansible_${name}`]);
  const computed = 'is' in node && needsHost(node as Expression) ? [HOST_VALUE] : [];
  return [...own, ...computed, ...Object.values(node).flatMap(namesIn)];
}

/** Returns the fact that an expression accesses, such as `services` for `ansible_facts.services`. */
export function factIn(node: Expression): string[] | undefined {
  if ((node.is !== 'attribute' && node.is !== 'item') || node.of.is !== 'name' || node.of.name !== 'ansible_facts') {
    return undefined;
  }
  if (node.is === 'attribute') return [node.name];
  return node.key.is === 'literal' ? [String(node.key.value)] : undefined;
}

/** Returns the attributes and strings with which an expression may select members, other than the host's own facts. */
export function membersIn(node: unknown): readonly string[] {
  if (typeof node !== 'object' || node === null) return [];
  const own = asItem(node as Expression);
  if (own.is === 'literal') return [String(own.value), ...String(own.value).split('.')];
  if (factIn(own) !== undefined) return [];
  if (own.is === 'call' && lookupsIn(own)[0] === own)
    return membersIn({ ...own.args, positional: own.args.positional.slice(1) });
  return [...(own.is === 'attribute' ? [own.name] : []), ...Object.values(node).flatMap(membersIn)];
}

/** Returns the calls of `lookup`, `query` and `q` in an expression. */
export function lookupsIn(node: unknown): readonly Extract<Expression, { is: 'call' }>[] {
  if (typeof node !== 'object' || node === null) return [];
  const call = node as Expression;
  const isLookup = call.is === 'call' && call.of.is === 'name' && /^(lookup|query|q)$/.test(call.of.name);
  return isLookup ? [call] : Object.values(node).flatMap(lookupsIn);
}

/** Returns every object in parsed Jinja, outermost first. */
export const nodesIn = (node: unknown): readonly object[] =>
  typeof node === 'object' && node !== null ? [node, ...Object.values(node).flatMap(nodesIn)] : [];

/** Returns the names of the filters that an expression uses. */
export function filtersIn(node: unknown): readonly string[] {
  if (typeof node !== 'object' || node === null) return [];
  const own = 'is' in node && node.is === 'filter' && 'name' in node ? [String(node.name)] : [];
  return [...own, ...Object.values(node).flatMap(filtersIn)];
}

/** Returns the variables that a value's strings read. Invalid Jinja is skipped here and reported during conversion. */
export const namesInTexts = (value: unknown): readonly string[] => inTexts(value, namesIn);

/** Applies `find` to every template string in a value. Invalid Jinja is skipped. */
export function inTexts(value: unknown, find: (node: unknown) => readonly string[]): readonly string[] {
  if (typeof value === 'string') return /\{[{%]/.test(value) ? inText(value, find) : [];
  if (isList(value)) return value.flatMap((item) => inTexts(item, find));
  return isDict(value) ? Object.values(value).flatMap((item) => inTexts(item, find)) : [];
}

function inText(text: string, find: (node: unknown) => readonly string[]): readonly string[] {
  try {
    return find(textParts(text));
  } catch (error) {
    if (error instanceof JinjaError) return [];
    throw error;
  }
}

export const namesInCondition = (condition: string): readonly string[] => namesIn(readExpression(condition));
