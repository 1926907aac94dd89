import type { Grant, Json } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { grantsText } from '@rolecall/protocol/grant-text';
import { evaluate } from '../../query/evaluate.ts';
import type { Expression } from '../../query/expression.ts';
import { pathNodesIn } from '../../query/path-nodes.ts';
import type { Reach } from '../../query/reach.ts';
import { checkedQuery, untypedQuery } from '../../query/select.ts';
import type { Database } from '../../store/core/database.ts';
import { listHosts } from '../../store/hosts/hosts.ts';
import { actionOf } from './actions.ts';

type Labels = Readonly<Record<string, string>>;

/** Maximum number of hosts to name in an error. */
const MAX_NAMES = 5;

/**
 * Returns the host scope of some grants, or undefined if any of them covers all hosts. Only labels set by an admin
 * count. If site labels counted, anyone who may apply a site could extend their own scope.
 *
 * @param mayName selects the hosts that a refusal may name. It only counts the others.
 */
export function reachOf(
  database: Database,
  operator: string,
  method: string,
  grants: readonly Grant[],
  mayName: (host: string) => boolean = () => false,
): Reach | undefined {
  const covers = fitsAny(grants);
  if (covers === undefined) return undefined;
  let known: ReadonlyMap<string, boolean> | undefined;
  const has = (host: string): boolean => {
    known ??= new Map(listHosts(database).map(({ name, labels }) => [name, covers(name, labels)]));
    return known.get(host) ?? covers(host, {});
  };
  return {
    where: grants.flatMap(({ where }) => where ?? []),
    has,
    check: (hosts) => {
      const outside = [...new Set(hosts)].filter((host) => !has(host));
      if (outside.length > 0) throw refusal(operator, method, grants, listOutside(outside, mayName));
    },
  };
}

/** Counts the enrolled hosts that the grants cover. Returns undefined if they are not limited to specific hosts. */
export function countWithin(database: Database, grants: readonly Grant[]): number | undefined {
  const covers = fitsAny(grants);
  return covers && listHosts(database).filter(({ name, labels, revoked }) => !revoked && covers(name, labels)).length;
}

/** @throws ControllerError if the expression is invalid or uses anything other than host names and labels */
export function checkLimit(where: string): void {
  const other = pathNodesIn(checkedQuery(where)).find(({ path }) => path !== 'host' && !path.startsWith('label.'));
  if (other === undefined) return;
  throw new ControllerError('malformed', `a permission cannot depend on "${other.path}": "${where}"`, {
    hint: 'select hosts by name or label, which only admins can set; otherwise a host or site could change who has access to it',
  });
}

/** Returns a predicate for whether any of the grants covers a host, or undefined if one of them covers all hosts. */
export function fitsAny(grants: readonly Grant[]): ((host: string, labels: Labels) => boolean) | undefined {
  const expressions: Expression[] = [];
  for (const { where } of grants) {
    if (where === undefined) return undefined;
    // A stored grant must keep its meaning, even if it has a value that the type checks would reject.
    expressions.push(untypedQuery(where));
  }
  return (host, labels) =>
    expressions.some((expression) => evaluate(expression, (path) => documentOf(host, labels, path)) === true);
}

/** Builds the document against which a path is evaluated. Label names may contain dots. */
function documentOf(host: string, labels: Labels, path: string): Json {
  const [first, ...name] = path.split('.');
  if (first !== 'label') return { host };
  const value = Object.hasOwn(labels, name.join('.')) ? labels[name.join('.')] : undefined;
  return value === undefined ? {} : { label: name.reduceRight<Json>((inner, part) => ({ [part]: inner }), value) };
}

function listOutside(outside: readonly string[], mayName: (host: string) => boolean): string {
  const named = outside.filter(mayName).slice(0, MAX_NAMES);
  const others = outside.length - named.length;
  if (named.length === 0) return `${others} of the hosts involved`;
  return `${named.join(', ')}${others > 0 ? ` and ${others} more` : ''}`;
}

function refusal(operator: string, method: string, grants: readonly Grant[], hosts: string): ControllerError {
  // Only plans and applies have --limit.
  const advice = method === 'runs.start' ? 'select only permitted hosts (in a site, with --limit); ' : '';
  return new ControllerError('not_allowed', `${operator} has no permission for ${actionOf(method)} on ${hosts}`, {
    hint: `${advice}permissions of ${operator}: ${grantsText(grants)}`,
  });
}
