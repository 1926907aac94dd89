import { type IncomingMessage, request as requestHttp } from 'node:http';
import { request as requestHttps } from 'node:https';
import { ResourceError } from '@rolecall/resources/error';
import { routeTo } from '../connection/proxy/route.ts';
import { messageOf } from '../error.ts';
import type { Source } from './source.ts';

/** Enough for any realistic download. */
const MAX_REDIRECTS = 5;
const IDLE_TIMEOUT_MS = 30_000;

/** A transient failure that is worth retrying. */
export class Interrupted extends Error {}

/** The server is overloaded and asked us to retry later. */
export class ServerBusy extends Interrupted {}

/** Requests the content starting at byte `from`. Follows redirects, except from HTTPS to HTTP or to other protocols. */
export async function requestFromOffset(source: Source, from: number, signal: AbortSignal): Promise<IncomingMessage> {
  let { url, options } = source;
  for (let redirects = 0; ; redirects++) {
    const response = await sendRequest({ ...source, url, options }, from, signal);
    const status = response.statusCode ?? 0;
    const { location } = response.headers;
    if (status < 300 || status >= 400 || location === undefined) return checkStatus(response, url);
    response.destroy();
    if (redirects === MAX_REDIRECTS) throw fetchError(url, 'too many redirects');
    const next = new URL(location, url);
    if (!['http:', 'https:'].includes(next.protocol) || (url.protocol === 'https:' && next.protocol === 'http:')) {
      throw fetchError(url, `insecure redirect to ${next.origin}`);
    }
    // Don't forward headers, which may contain credentials, to another origin.
    if (next.origin !== url.origin) options = {};
    url = next;
  }
}

function sendRequest(
  { url, options, proxy = {} }: Source,
  from: number,
  signal: AbortSignal,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const range = from === 0 ? {} : { range: `bytes=${from}-` };
    const headers = { 'user-agent': 'rolecall', 'accept-encoding': 'identity', ...options.headers, ...range };
    const request = url.protocol === 'https:' ? requestHttps : requestHttp;
    const agent = routeTo(url, proxy);
    const outgoing = request(url, { ...options, headers, agent, timeout: IDLE_TIMEOUT_MS, signal }, resolve);
    outgoing.on('timeout', () => outgoing.destroy(new Error(`no data received for ${IDLE_TIMEOUT_MS / 1000} s`)));
    outgoing.on('error', (cause) => reject(new Interrupted(`${displayUrl(url)}: ${messageOf(cause)}`, { cause })));
    outgoing.end();
  });
}

function checkStatus(response: IncomingMessage, url: URL): IncomingMessage {
  const status = response.statusCode ?? 0;
  if (status === 200 || status === 206 || status === 416) return response;
  response.destroy();
  if (status === 503 && response.headers['retry-after'] !== undefined)
    throw new ServerBusy(`${displayUrl(url)} is busy`);
  if (status >= 500 || status === 408 || status === 429) throw new Interrupted(`${displayUrl(url)} returned ${status}`);
  throw fetchError(url, `the server returned ${status}`);
}

const fetchError = (url: URL, reason: string): ResourceError =>
  new ResourceError('not_fetched', `failed to download ${displayUrl(url)}: ${reason}.`, {
    hint: 'Check the URL, and that this host is allowed to access it.',
  });

/** Formats a URL for display, without the credentials and query string, which may be secret. */
export const displayUrl = (url: URL): string => `${url.origin}${url.pathname}`;
