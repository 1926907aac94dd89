import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';
import { type ConnectionOptions, checkServerIdentity, createSecureContext, getCACertificates } from 'node:tls';
import { ConnectionError, messageOf, type ProgramContext, ProgramError } from '@rolecall/roles/program';
import type { NodeSettings } from '../settings.ts';

export type Method = 'GET' | 'HEAD' | 'PUT' | 'POST' | 'DELETE';

export interface Request {
  readonly method: Method;
  readonly origin: string;
  readonly path: string;
  readonly body?: Buffer | undefined;
  /** USER:PASSWORD */
  readonly login?: string | undefined;
  /** Covers everything from connecting to the end of the reply. */
  readonly timeoutMs: number;
}

export interface Reply {
  readonly status: number;
  readonly body: Buffer;
}

/** Sends one request, once. Throws a `ConnectionError` unless the whole reply arrives. */
export type Transport = (request: Request) => Promise<Reply>;

/** Just below the size of the longest string. */
const MAX_REPLY_BYTES = 500 * 2 ** 20;
/** Node fires a longer timer at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;

async function readReply(response: IncomingMessage): Promise<Reply> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response) {
    size += chunk.length;
    if (size > MAX_REPLY_BYTES) throw new Error(`the reply is larger than ${MAX_REPLY_BYTES / 2 ** 20} MiB`);
    chunks.push(chunk);
  }
  return { status: Number(response.statusCode), body: Buffer.concat(chunks) };
}

async function send(
  { method, origin, path, body, login, timeoutMs }: Request,
  tls: RequestOptions & ConnectionOptions,
): Promise<Reply> {
  const signal = AbortSignal.timeout(Math.min(timeoutMs, MAX_TIMER_MS));
  const content = body === undefined ? {} : { 'content-type': 'application/json', 'content-length': body.length };
  const headers = { accept: '*/*', ...content };
  // Connections are not reused, because a request on a closed connection looks like a lost reply.
  const options: RequestOptions = { ...tls, method, path, headers, auth: login, signal, agent: false };
  const open = origin.startsWith('https:') ? httpsRequest : httpRequest;
  try {
    return await readReply(
      await new Promise((resolve, reject) => open(origin, options, resolve).on('error', reject).end(body)),
    );
  } catch (cause) {
    const reason = signal.aborted ? `no reply within ${timeoutMs / 1000} s` : messageOf(cause);
    throw new ConnectionError(reason, { cause, wasSent: (cause as NodeJS.ErrnoException).code !== 'ECONNREFUSED' });
  }
}

/** Like curl, accepts an IP address as the common name of a certificate that has no other names. */
const checkName: typeof checkServerIdentity = (host, certificate) =>
  certificate.subjectaltname === undefined && certificate.subject?.CN === host
    ? undefined
    : checkServerIdentity(host, certificate);

/** Its errors have `wasSent: false` only if nothing listens on the port. */
export async function httpTransport({ settings: { trust }, files }: ProgramContext<NodeSettings>): Promise<Transport> {
  if (trust === undefined) return (request) => send(request, {});
  const ca = trust.system ? [...getCACertificates('system')] : [];
  if (trust.authorityFile !== undefined) {
    const authority = await files.read(trust.authorityFile);
    if (authority === undefined) throw new ProgramError(`the CA certificate ${trust.authorityFile} is missing`);
    ca.push(authority);
  }
  // Like curl, which the role's scripts use, this accepts an intermediate CA without its root.
  const secureContext = createSecureContext({ ca, allowPartialTrustChain: true });
  return (request) => send(request, { secureContext, checkServerIdentity: checkName });
}
