import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Fault } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';

/** HTTP status for each error code. All other codes map to 400. */
export const STATUS = {
  not_allowed: 403,
  write_only: 403,
  no_operator: 401,
  signed_out: 401,
  not_found: 404,
  too_large: 413,
  site_busy: 409,
  host_busy: 409,
  upload_busy: 409,
  backup_busy: 409,
  wrong_offset: 409,
  version_taken: 409,
  over_quota: 507,
  disk_full: 507,
  internal: 500,
} as const;

/** Limits on a JSON request body: its size in bytes, and the time to receive it in milliseconds. */
export interface BodyBounds {
  readonly bytes: number;
  readonly withinMs: number;
}

/** Limits for operator requests. Large content goes through `PUT /blobs` instead. */
export const OPERATORS_BODY: BodyBounds = { bytes: 1024 * 1024, withinMs: 60_000 };
/** Limits for unauthenticated requests, which hold only keys and a token. */
export const ANONYMOUS_BODY: BodyBounds = { bytes: 16 * 1024, withinMs: 10_000 };

/** Limits for HTTP requests from hosts, which hold at most a hundred names and a key. */
export const HOSTS_BODY: BodyBounds = { bytes: 64 * 1024, withinMs: 30_000 };

export function sendJson(response: ServerResponse, status: number, body: unknown): void {
  const text = JSON.stringify(body);
  response.writeHead(status, {
    'content-type': 'application/json',
    'content-length': Buffer.byteLength(text),
    'cache-control': 'no-store',
  });
  response.end(text);
}

export function sendText(response: ServerResponse, text: string): void {
  response.writeHead(200, { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' });
  response.end(text);
}

/** Sends 405 Method Not Allowed. */
export function refuseMethod(response: ServerResponse, allowed: readonly string[]): void {
  response.setHeader('allow', allowed.join(', '));
  sendJson(response, 405, {
    error: { code: 'wrong_method', message: `method not allowed: use ${allowed.join(' or ')}` },
  });
}

/** Sends 429 to an address that has presented too many invalid tokens. */
export function refuseRateLimited(response: ServerResponse, seconds: number): void {
  response.setHeader('retry-after', String(seconds));
  const message = `too many invalid tokens from your address: try again in ${seconds} s`;
  sendJson(response, 429, { error: { code: 'too_many_attempts', message } });
}

/** Sends 503 when all download slots are taken, asking the client to retry. */
export function refuseBusy(response: ServerResponse): void {
  if (response.destroyed) return;
  response.setHeader('retry-after', '5');
  sendJson(response, 503, { error: { code: 'busy', message: 'too many concurrent downloads: try again later' } });
}

/** Sends an error response, or destroys the connection if the headers have already been sent. */
export function sendError(response: ServerResponse, fault: Fault): void {
  if (response.headersSent) response.destroy();
  else sendJson(response, STATUS[fault.code as keyof typeof STATUS] ?? 400, { error: fault });
}

/**
 * Reads a request body as JSON.
 * @throws ControllerError `too_large` or `malformed`
 */
export async function readJson(request: IncomingMessage, { bytes, withinMs }: BodyBounds): Promise<unknown> {
  const timer = setTimeout(() => request.destroy(), withinMs);
  try {
    return JSON.parse(await textOf(request, bytes));
  } catch (cause) {
    if (cause instanceof ControllerError) throw cause;
    throw new ControllerError('malformed', 'the request body is not valid JSON', { cause });
  } finally {
    clearTimeout(timer);
  }
}

async function textOf(request: IncomingMessage, maxBytes: number): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > maxBytes) throw new ControllerError('too_large', `the request exceeds the limit of ${maxBytes} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}
