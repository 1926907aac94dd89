import type { Engine } from './engine.ts';
import { JinjaError } from './error.ts';
import type { Expression } from './nodes.ts';

/** The filters that only hosts evaluate, because they depend on the clock or the time zone, or usually get a secret. */
const HOST_FILTERS = ['password_hash', 'strftime', 'to_datetime'];

/** An expression that needs the host counts as reading this variable, so that it is tracked like a task's result. */
export const HOST_VALUE = 'a value that the host computes, such as a date, a password hash or a random number';

/** Returns true for the arguments of a `password` lookup that stores nothing, so that each call has a new result. */
export const isRandomPassword = ([type, term, ...others]: readonly unknown[]): boolean =>
  /^(ansible\.builtin\.)?password$/.test(String(type)) &&
  /^\/dev\/null(\s|$)/.test(String(term)) &&
  others.length === 0;

/** Returns true if only a host can evaluate this node, even if its operands are known. */
export function needsHost(node: Expression): boolean {
  if (node.is === 'call' && node.of.is === 'name') {
    const literals = node.args.positional.map((argument) => argument.is === 'literal' && argument.value);
    return node.of.name === 'now' || (node.of.name === 'lookup' && isRandomPassword(literals));
  }
  if (node.is !== 'filter') return false;
  const { positional, named } = node.args;
  const [first] = positional;
  const name = node.name === 'map' && first?.is === 'literal' ? String(first.value).replace(/.*\./, '') : node.name;
  if (name !== 'random' && name !== 'shuffle') return HOST_FILTERS.includes(name);
  return named.seed === undefined && positional.length < (name === 'random' ? 3 : 1);
}

export function refuseInPlan(name: string): never {
  throw new JinjaError('on_host', `${name} is only available on the host: use t.onHost`);
}

/** Placeholders for the host's filters during a plan. */
export const hostFilterStubs: Engine['filters'] = Object.fromEntries(
  HOST_FILTERS.map((name) => [name, () => refuseInPlan(`the ${name} filter`)]),
);
