import type { Grant, Json } from '@rolecall/protocol';
import { grantsText } from '@rolecall/protocol/grant-text';
import { ControllerError } from '../error.ts';
import { evaluate } from '../query/evaluate.ts';
import type { Expression } from '../query/expression.ts';
import { leavesIn } from '../query/leaves-in.ts';
import type { Reach } from '../query/reach.ts';
import { checkedQuery, untypedQuery } from '../query/select.ts';
import type { Database } from '../store/database.ts';
import { listHosts } from '../store/hosts.ts';

type Labels = Readonly<Record<string, string>>;

/** So many hosts are named in a refusal. */
const NAMED = 5;

/**
 * The hosts of some grants; nothing where one of them is for all hosts. Labels count as an admin gave them. Those of a site do not: whoever may apply
 * one could otherwise give themselves hosts.
 */
export function reachOf(
  database: Database,
  operator: string,
  verb: string,
  grants: readonly Grant[],
): Reach | undefined {
  const fits = fitsAny(grants);
  if (fits === undefined) return undefined;
  let known: ReadonlyMap<string, boolean> | undefined;
  const has = (host: string): boolean => {
    known ??= new Map(listHosts(database).map(({ name, labels }) => [name, fits(name, labels)]));
    return known.get(host) ?? fits(host, {});
  };
  return {
    where: grants.flatMap(({ where }) => where ?? []),
    has,
    check: (hosts) => {
      const outside = [...new Set(hosts)].filter((host) => !has(host));
      if (outside.length > 0) throw refusal(operator, verb, grants, outside);
    },
  };
}

/** How many enrolled hosts are within grants; nothing where they are not limited to some. */
export function countWithin(database: Database, grants: readonly Grant[]): number | undefined {
  const fits = fitsAny(grants);
  return fits && listHosts(database).filter(({ name, labels, revoked }) => !revoked && fits(name, labels)).length;
}

/** @throws ControllerError for an expression that no grant can have */
export function checkLimit(where: string): void {
  const other = leavesIn(checkedQuery(where)).find(({ path }) => path !== 'host' && !path.startsWith('label.'));
  if (other === undefined) return;
  throw new ControllerError('malformed', `a right cannot depend on "${other.path}": "${where}"`, {
    hint: 'name hosts by host and label, which only admins give: what a host or a site says of itself could change who may touch it',
  });
}

/** Whether a host is within any of these grants. */
export function fitsAny(grants: readonly Grant[]): ((host: string, labels: Labels) => boolean) | undefined {
  const expressions: Expression[] = [];
  for (const { where } of grants) {
    if (where === undefined) return undefined;
    // A stored grant must keep its meaning, also if it has a value that would be refused today.
    expressions.push(untypedQuery(where));
  }
  return (host, labels) =>
    expressions.some((expression) => evaluate(expression, (path) => documentOf(host, labels, path)) === true);
}

/** A label's own name may hold dots. */
function documentOf(host: string, labels: Labels, path: string): Json {
  const [first, ...name] = path.split('.');
  if (first !== 'label') return { host };
  const value = Object.hasOwn(labels, name.join('.')) ? labels[name.join('.')] : undefined;
  return value === undefined ? {} : { label: name.reduceRight<Json>((inner, part) => ({ [part]: inner }), value) };
}

function refusal(
  operator: string,
  verb: string,
  grants: readonly Grant[],
  outside: readonly string[],
): ControllerError {
  const more = outside.length > NAMED ? ` and ${outside.length - NAMED} more` : '';
  const hosts = `${outside.slice(0, NAMED).join(', ')}${more}`;
  return new ControllerError('not_allowed', `${operator} may not use ${verb} on ${hosts}`, {
    hint: `${operator} may: ${grantsText(grants)}`,
  });
}
