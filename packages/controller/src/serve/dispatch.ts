import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { AllHandlers, Parts } from '../api/parts.ts';
import { ControllerError } from '../error.ts';
import { OPERATORS_BODY, readJson, sendJson } from '../http/answer.ts';
import type { Operator } from '../operators/operators.ts';
import { callVerb, routeFor } from '../rights/call-verb.ts';
import { operatorInBrowser } from '../web/session.ts';

/** Calls one verb: who calls, whether they may, what they send, all checked here and nowhere else. */
export async function dispatch(
  parts: Parts,
  handlers: AllHandlers,
  request: IncomingMessage,
  response: ServerResponse,
  verb: string,
): Promise<void> {
  const operator = callerOf(parts, request);
  const leaving = new AbortController();
  const forget = parts.operators.onEnd(operator, () => request.socket.destroy());
  response.on('close', () => {
    forget();
    leaving.abort();
  });
  const route = routeFor(operator, verb);
  const given = await readJson(request, OPERATORS_BODY);
  const answer = callVerb(parts.database, handlers, operator, { verb, route, given, signal: leaving.signal });
  if (route.streams) await sendLines(response, answer as AsyncIterable<unknown>, leaving.signal);
  else sendJson(response, 200, await answer);
}

/** By the token that a program shows, or the cookie of a browser. */
function callerOf(parts: Parts, request: IncomingMessage): Operator {
  const { authorization } = request.headers;
  if (authorization === undefined && request.headers.cookie !== undefined) return operatorInBrowser(parts, request);
  const operator = parts.operators.identify(authorization);
  if (operator !== undefined) return operator;
  throw new ControllerError('no_operator', 'this token is not known to the controller', {
    hint: 'its own token is in operator.token in its data folder',
  });
}

/** A line of JSON for each piece, no faster than the reader takes them. */
async function sendLines(response: ServerResponse, pieces: AsyncIterable<unknown>, gone: AbortSignal): Promise<void> {
  for await (const piece of pieces) {
    if (gone.aborted) return;
    if (!response.headersSent) response.writeHead(200, { 'content-type': 'application/x-ndjson' });
    if (response.write(`${JSON.stringify(piece)}\n`)) continue;
    // `gone` is aborted when the connection closes, and the next round returns.
    await once(response, 'drain', { signal: gone }).catch(() => {});
  }
  response.end();
}
