import { type ApiMethod, api, type Grant, type Route } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { grantsFor, highest, mayEverywhere } from '../../auth/operators/access.ts';
import type { Operator } from '../../auth/operators/operators.ts';
import { reachOf } from '../../auth/operators/reach.ts';
import { Rights, scopesFor } from '../../auth/operators/rights.ts';
import type { Caller } from '../../contract/handler.ts';
import type { Database } from '../../store/core/database.ts';
import { formatInputError } from '../input-errors.ts';
import type { AllHandlers } from '../parts.ts';
import { filterOutput } from './filter-output.ts';
import { grantsForCall } from './grants-for-call.ts';
import { withinReach } from './host-limits.ts';
import { grantsForRunbook } from './runbook-grants.ts';

type AnyHandler = (input: unknown, caller: Caller) => unknown;

interface Call {
  readonly method: string;
  readonly route: Route;
  readonly given: unknown;
  readonly signal: AbortSignal;
}

/**
 * Returns the route of an API method, after checking that the operator may call it.
 * @throws ControllerError `not_found`, `not_allowed`
 */
export function routeFor(operator: Operator, method: string): Route {
  const route = Object.hasOwn(api, method) ? api[method as ApiMethod] : undefined;
  if (route === undefined) throw new ControllerError('not_found', `unknown API method ${method}`);
  grantsFor(operator, method, route.access);
  return route;
}

/**
 * Dispatches an API call. Returns an async iterable for a streaming method, and otherwise a value or a promise. An
 * operator who is limited to some hosts cannot see or change any others.
 * @throws ControllerError `malformed`, `not_allowed`
 */
export function callMethod(
  database: Database,
  handlers: AllHandlers,
  operator: Operator,
  { method, route, given, signal }: Call,
): unknown {
  const input = route.input.safeParse(given);
  if (!input.success) throw new ControllerError('malformed', formatInputError(method, given, input.error.issues[0]));
  const grants = grantsForCall(operator, method, route, input.data);
  const call = (allowing: readonly Grant[]) =>
    callWithGrants(database, handlers, operator, allowing, { method, route, given: input.data, signal });
  if (grants.every(({ runbooks }) => runbooks === undefined)) return call(grants);
  const later = async () => call(await grantsForRunbook(database, operator.name, method, input.data, grants));
  return route.streams ? streamOf(later) : later();
}

async function* streamOf(open: () => Promise<unknown>): AsyncIterable<unknown> {
  yield* (await open()) as AsyncIterable<unknown>;
}

function callWithGrants(
  database: Database,
  handlers: AllHandlers,
  operator: Operator,
  grants: readonly Grant[],
  { method, route, given: input, signal }: Call,
): unknown {
  const rights = new Rights(database, operator.name, operator.grants);
  const reach = reachOf(database, operator.name, method, grants, knownHosts(rights, input));
  const caller: Caller = {
    operator: operator.name,
    access: highest(grantsOnHost(database, operator.name, method, grants, input)),
    ...(mayEverywhere(operator, 'admin') && { unrestricted: operator.isOwner ? 'owner' : 'admin' }),
    reach,
    visible: rights.visible,
    // A granted runbook has the limits of the operator who applied it.
    scopes: grants.every(({ runbooks }) => runbooks !== undefined)
      ? []
      : scopesFor(operator.name, operator.grants, reach),
    needsApproval: approvalBy(database, operator.name, method, grants),
    signal,
  };
  const invoke = (args: unknown) => (handlers[method as ApiMethod] as AnyHandler)(args, caller);
  const output =
    reach === undefined
      ? invoke(input)
      : withinReach(method as ApiMethod, input, invoke, { database, operator: operator.name, reach });
  const call = { method: method as ApiMethod, input, streams: route.streams, grants, rights };
  // A limit that reads the store returns its stream in a promise.
  return filterOutput(call, route.streams && output instanceof Promise ? streamOf(() => output) : output);
}

/** Returns a predicate for the hosts whose names are no news to a caller, who may view them or has just sent them. */
function knownHosts(rights: Rights, input: unknown): (host: string) => boolean {
  let words: ReadonlySet<string> | undefined;
  return (host) => {
    words ??= new Set(JSON.stringify(input).split(/[^\w.-]+/));
    return words.has(host) || rights.sees(host);
  };
}

/** Returns the grants that cover the call's host, if it has one. An operator's access can differ between hosts. */
function grantsOnHost(
  database: Database,
  operator: string,
  method: string,
  grants: readonly Grant[],
  input: unknown,
): readonly Grant[] {
  const host = (input as { readonly host?: unknown }).host;
  if (grants.length === 1 || typeof host !== 'string') return grants;
  return grants.filter((grant) => reachOf(database, operator, method, [grant])?.has(host) ?? true);
}

/** Returns a predicate that is true if any of the given hosts needs approval, or undefined if none ever does. */
function approvalBy(
  database: Database,
  operator: string,
  method: string,
  grants: readonly Grant[],
): Caller['needsApproval'] {
  const approvalFree = grants.filter(({ approval }) => approval !== true);
  if (approvalFree.length === grants.length) return undefined;
  if (approvalFree.length === 0) return () => true;
  const reach = reachOf(database, operator, method, approvalFree);
  return reach && ((hosts) => [...hosts].some((host) => !reach.has(host)));
}
