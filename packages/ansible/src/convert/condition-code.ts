import type { Expression } from '../jinja/nodes.ts';
import { type Locals, literal, simpleExpression } from './expression.ts';

type Filter = Extract<Expression, { is: 'filter' }>;

const NUMBER_FILTERS: Readonly<Record<string, string>> = { int: 't.int', length: 't.length', count: 't.length' };

const hasArguments = ({ args }: Filter, count: number): boolean =>
  args.positional.length === count &&
  Object.keys(args.named).length === 0 &&
  (args.spread ?? args.spreadNamed) === undefined;

const isNumber = (node: Expression): boolean =>
  node.is === 'filter'
    ? Object.hasOwn(NUMBER_FILTERS, node.name)
    : node.is === 'literal' && typeof node.value === 'number';

const call = (callee: string, ...args: readonly (string | undefined)[]): string | undefined =>
  args.includes(undefined) ? undefined : `${callee}(${args.join(', ')})`;

function operand(node: Expression, locals: Locals): string | undefined {
  if (node.is === 'list')
    return call('', ...node.items.map((item) => operand(item, locals)))?.replace(/^\((.*)\)$/s, '[$1]');
  if (node.is !== 'filter') return simpleExpression(node, locals);
  if (Object.hasOwn(NUMBER_FILTERS, node.name) && hasArguments(node, 0))
    return call(String(NUMBER_FILTERS[node.name]), operand(node.of, locals));
  const [fallback] = node.args.positional;
  const isConstant = fallback?.is === 'literal' || (fallback?.is === 'list' && fallback.items.length === 0);
  if (!/^d(efault)?$/.test(node.name) || !hasArguments(node, 1) || !isConstant || node.of.is !== 'name')
    return undefined;
  return simpleExpression(node.of, locals)?.startsWith('vars.')
    ? call('t.get', literal(node.of.name), operand(fallback, locals))
    : undefined;
}

function comparison({ first, rest }: Extract<Expression, { is: 'compare' }>, locals: Locals): string | undefined {
  const [next, ...more] = rest;
  if (next === undefined || more.length > 0) return undefined;
  const [operator, second] = next;
  const [left, right] = [operand(first, locals), operand(second, locals)];
  if (left === undefined || right === undefined) return undefined;
  if (operator.endsWith('in')) return `${operator === 'in' ? '' : '!'}t.contains(${right}, ${left})`;
  // TypeScript rejects a comparison of two literals.
  if (first.is === 'literal' && second.is === 'literal') return undefined;
  const isNumeric = isNumber(first) && isNumber(second);
  if (operator !== '==' && operator !== '!=') return isNumeric ? `${left} ${operator} ${right}` : undefined;
  // Other values may be secrets or missing attributes, which `t.equals` rejects.
  const isFact =
    first.is === 'name' && /^(inventory_hostname|ansible_(distribution|os_family|architecture))/.test(first.name);
  const isText = isFact && second.is === 'literal' && typeof second.value === 'string';
  if (isNumeric || isText) return `${left} ${operator}= ${right}`;
  return `${operator === '==' ? '' : '!'}t.equals(${left}, ${right})`;
}

/** Parenthesizes an operand of `&&` or `!` if its own operator binds less tightly. */
export const grouped = (node: Expression, code: string, within: 'and' | 'not'): string =>
  node.is === 'or' || (within === 'not' && (node.is === 'and' || node.is === 'compare' || code.startsWith('!')))
    ? `(${code})`
    : code;

/** Translates a condition to TypeScript. Returns undefined if there is no exact equivalent. */
export function conditionCode(node: Expression, locals: Locals): string | undefined {
  switch (node.is) {
    case 'not': {
      const code = conditionCode(node.of, locals);
      return code && `!${grouped(node.of, code, 'not')}`;
    }
    case 'and':
    case 'or': {
      const sides = [node.left, node.right].map((side) => {
        const code = conditionCode(side, locals);
        return code && (node.is === 'and' ? grouped(side, code, 'and') : code);
      });
      return sides.includes(undefined) ? undefined : sides.join(node.is === 'and' ? ' && ' : ' || ');
    }
    case 'test':
      if (node.of.is !== 'name' || locals.loops.includes(node.of.name)) return undefined;
      if (node.name === 'defined') return `t.has('${node.of.name}')`;
      return node.name === 'undefined' ? `!t.has('${node.of.name}')` : undefined;
    case 'compare':
      return comparison(node, locals);
    default:
      if (node.is === 'filter' && node.name === 'bool' && hasArguments(node, 0))
        return call('t.bool', operand(node.of, locals));
      return call('t.isTrue', operand(node, locals));
  }
}
