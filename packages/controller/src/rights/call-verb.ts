import { api, type Grant, type Route, type Verb } from '@rolecall/protocol';
import type { AllHandlers } from '../api/parts.ts';
import { whyRefused } from '../api/refused-input.ts';
import type { Caller } from '../contract/handler.ts';
import { ControllerError } from '../error.ts';
import { grantsFor, highest } from '../operators/access.ts';
import type { Operator } from '../operators/operators.ts';
import { reachOf } from '../operators/reach.ts';
import { Rights, scopesFor } from '../operators/rights.ts';
import type { Database } from '../store/database.ts';
import { filterOutput } from './filter-output.ts';
import { grantsForCall } from './grants-for-call.ts';
import { withinReach } from './host-limits.ts';

type AnyHandler = (input: unknown, caller: Caller) => unknown;

/**
 * The verb of this name, if this operator may call it.
 * @throws ControllerError `not_found`, `not_allowed`
 */
export function routeFor(operator: Operator, verb: string): Route {
  const route = Object.hasOwn(api, verb) ? api[verb as Verb] : undefined;
  if (route === undefined) throw new ControllerError('not_found', `there is no verb ${verb}`);
  grantsFor(operator, verb, route.access);
  return route;
}

/**
 * Answers one call: an async iterable where the verb streams, otherwise a document or a promise of it. Whoever may only on some hosts sees and touches
 * no other.
 * @throws ControllerError `malformed`, `not_allowed`
 */
export function callVerb(
  database: Database,
  handlers: AllHandlers,
  operator: Operator,
  { verb, route, given, signal }: { verb: string; route: Route; given: unknown; signal: AbortSignal },
): unknown {
  const input = route.input.safeParse(given);
  if (!input.success) throw new ControllerError('malformed', whyRefused(verb, given, input.error.issues[0]));
  const grants = grantsForCall(operator, verb, route, input.data);
  const rights = new Rights(database, operator.name, operator.grants);
  const reach = reachOf(database, operator.name, verb, grants);
  const caller: Caller = {
    operator: operator.name,
    access: highest(grantsThere(database, operator.name, verb, grants, input.data)),
    reach,
    visible: rights.visible,
    scopes: scopesFor(operator.name, operator.grants, reach),
    needsApproval: approvalBy(database, operator.name, verb, grants),
    signal,
  };
  const ask = (asked: unknown) => (handlers[verb as Verb] as AnyHandler)(asked, caller);
  const output =
    reach === undefined
      ? ask(input.data)
      : withinReach(verb as Verb, input.data, ask, { database, operator: operator.name, reach });
  return filterOutput({ method: verb as Verb, input: input.data, streams: route.streams, grants, rights }, output);
}

/** Those that count for the host that a call is about, where it is about one: somebody may more on some hosts than on others. */
function grantsThere(
  database: Database,
  operator: string,
  verb: string,
  grants: readonly Grant[],
  input: unknown,
): readonly Grant[] {
  const host = (input as { readonly host?: unknown }).host;
  if (grants.length === 1 || typeof host !== 'string') return grants;
  return grants.filter((grant) => reachOf(database, operator, verb, [grant])?.has(host) ?? true);
}

/** Whether some of these hosts are within no grant that goes without approval. */
function approvalBy(
  database: Database,
  operator: string,
  verb: string,
  grants: readonly Grant[],
): Caller['needsApproval'] {
  const free = grants.filter(({ approval }) => approval !== true);
  if (free.length === grants.length) return undefined;
  if (free.length === 0) return () => true;
  const reach = reachOf(database, operator, verb, free);
  return reach && ((hosts) => [...hosts].some((host) => !reach.has(host)));
}
