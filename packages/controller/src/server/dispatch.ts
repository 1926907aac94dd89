import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Input } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { WARNINGS_HEADER } from '@rolecall/protocol/query-warnings';
import type { AllHandlers, Parts } from '../api/parts.ts';
import { callMethod, routeFor } from '../api/rights/call-method.ts';
import type { Operator } from '../auth/operators/operators.ts';
import { historyWarning } from '../query/history-warning.ts';
import { omittedPaths } from '../query/mentioned.ts';
import { OPERATORS_BODY, readJson, sendJson } from './http/respond.ts';
import { queryWarningsHeader } from './query-warnings.ts';
import { operatorInBrowser } from './web/session.ts';

/** The methods that a new leader serves before the hosts have reconnected. */
const NEEDS_NO_HOSTS = /^(status$|(cluster|runs|locks|tokens|audit|secrets|artifacts|blobs|data|enroll|relays)\.)/;

/** Handles one API call. This is the only place where authentication, authorisation and input validation happen. */
export async function dispatch(
  parts: Parts,
  handlers: AllHandlers,
  request: IncomingMessage,
  response: ServerResponse,
  method: string,
): Promise<void> {
  const { endCount } = parts.operators;
  let operator = await callerOf(parts, request);
  // A revocation during that read could not abort this call yet.
  if (parts.operators.endCount !== endCount) operator = await callerOf(parts, request);
  const disconnect = new AbortController();
  const unsubscribe = parts.operators.onEnd(operator, () => request.socket.destroy());
  response.on('close', () => {
    unsubscribe();
    disconnect.abort();
  });
  const route = routeFor(operator, method);
  const given = await readJson(request, OPERATORS_BODY);
  if (!NEEDS_NO_HOSTS.test(method)) await parts.reconnected;
  const { signal } = disconnect;
  const call = (method: string, given: unknown): unknown =>
    callMethod(parts.database, handlers, operator, { method, route: routeFor(operator, method), given, signal });
  const warnings = await queryWarningsHeader(given, call);
  if (warnings !== undefined) response.setHeader(WARNINGS_HEADER, warnings);
  if (signal.aborted) return;
  const result = call(method, given);
  if (route.streams) return await sendLines(response, result as AsyncIterable<unknown>, signal);
  const output = await result;
  // The call has validated the input.
  const warning = warningAbout(method, given);
  if (warning !== undefined)
    response.setHeader(WARNINGS_HEADER, JSON.stringify([...JSON.parse(warnings ?? '[]'), warning]));
  sendJson(response, 200, output);
}

/** Identifies the operator by bearer token or browser cookie. */
async function callerOf(parts: Parts, request: IncomingMessage): Promise<Operator> {
  const { authorization } = request.headers;
  if (authorization === undefined && request.headers.cookie !== undefined) return operatorInBrowser(parts, request);
  const operator = await parts.sessions.identify(authorization);
  if (operator !== undefined) return operator;
  throw new ControllerError('no_operator', 'the controller does not recognise this token', {
    hint: "the controller's own token is in operator.token in its data directory",
  });
}

/** Streams items as newline-delimited JSON, with backpressure. */
async function sendLines(response: ServerResponse, items: AsyncIterable<unknown>, closed: AbortSignal): Promise<void> {
  response.setHeader('content-type', 'application/x-ndjson');
  for await (const item of items) {
    if (closed.aborted) return;
    if (response.write(`${JSON.stringify(item)}\n`)) continue;
    // `closed` is aborted when the connection closes, and the next iteration returns.
    await once(response, 'drain', { signal: closed }).catch(() => {});
  }
  response.end();
}

function warningAbout(method: string, input: unknown): DiagnosticText | undefined {
  if (method === 'query.at') return historyWarning(input as Input<'query.at'>);
  if (method !== 'query') return undefined;
  const { where, withMentioned } = input as Input<'query'>;
  const omitted = withMentioned ? omittedPaths(where).length : 0;
  return omitted === 0
    ? undefined
    : diagnostic('columns_omitted', `the result omits ${omitted} of the expression's facts`);
}
