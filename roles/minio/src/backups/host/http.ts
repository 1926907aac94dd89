import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';
import { pipeline } from 'node:stream/promises';
import { ConnectionError, messageOf, ProgramError } from '@rolecall/roles/program';
import type { Body } from './model.ts';

/** Limits silence, so that the size of an object does not matter. */
const IDLE_MS = 600_000;
const MAX_TEXT_BYTES = 32 * 1024 ** 2;

export interface Response {
  readonly status: number;
  readonly headers: IncomingMessage['headers'];
  readonly body: Body;
}

export interface Request extends RequestOptions {
  readonly body?: Body | undefined;
  /** Turns the reason for a broken connection into an error message. */
  explain(reason: string): string;
}

/** Sends a request, and releases its connection once `use` has ended. */
export async function send<T>({ body, explain, ...options }: Request, use: (response: Response) => Promise<T>) {
  const failure = (cause: unknown) =>
    cause instanceof ProgramError ? cause : new ConnectionError(explain(messageOf(cause)), { wasSent: true, cause });
  const request = (options.protocol === 'https:' ? httpsRequest : httpRequest)({ ...options, timeout: IDLE_MS });
  const { promise, resolve, reject } = Promise.withResolvers<IncomingMessage>();
  const abort = (error: unknown): void => reject(failure(error));
  request.on('response', resolve).on('error', abort);
  request.on('timeout', () => request.destroy(new Error('it does not respond')));
  async function* guarded(source: Body): Body {
    try {
      yield* source;
    } catch (error) {
      abort(error);
      throw failure(error);
    }
  }
  if (body === undefined) request.end();
  else pipeline(guarded(body), request).catch(abort);
  let response: IncomingMessage | undefined;
  try {
    response = await promise;
    return await use({ status: response.statusCode ?? 0, headers: response.headers, body: guarded(response) });
  } finally {
    if (!response?.readableEnded || !request.writableEnded) request.destroy();
  }
}

export async function textOf({ body }: Pick<Response, 'body'>): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body) {
    bytes += chunk.length;
    if (bytes > MAX_TEXT_BYTES) throw new ProgramError('a response is larger than 32 MiB');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

export const percentEncode = (text: string): string =>
  encodeURIComponent(text).replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`);

export const encodePath = (path: string): string => `/${path.split('/').map(percentEncode).join('/')}`;
