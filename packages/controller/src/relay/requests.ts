import { once } from 'node:events';
import {
  request as httpRequest,
  type IncomingMessage,
  type RequestListener,
  type RequestOptions,
  type ServerResponse,
} from 'node:http';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout as pause } from 'node:timers/promises';
import type { Logger } from 'pino';
import { ChannelStream } from '../agents/relays/channel-stream.ts';
import type { RelayPeer } from '../agents/relays/messages.ts';
import { countAsHolder } from '../server/connection-quotas.ts';
import { requestedOffset, writeBlobHead } from '../server/http/blob-range.ts';
import { sendJson } from '../server/http/respond.ts';
import type { BlobCache } from './blob-cache.ts';
import { peerOf } from './peer.ts';
import type { Uplink } from './uplink.ts';

/** How long a request waits for a takeover. Agents give up after 30 s without data. */
const UPLINK_WAIT_MS = 20_000;
/** Idle timeout for a host's download, so that a stalled one cannot hold a file open. */
const STALLED_MS = 120_000;
/** A download into the cache fails after this many attempts in a row without progress. */
const MAX_ATTEMPTS = 10;
const RETRY_MS = 1_000;

interface Parts {
  readonly uplink: Uplink;
  readonly cache: BlobCache;
  readonly log: Logger;
  /** Aborts when the relay stops. */
  readonly stopped: AbortSignal;
}

/** Returns the listener that forwards hosts' HTTP requests to the controller, and serves blobs from the cache. */
export const relayRequests =
  (parts: Parts): RequestListener =>
  async (request, response) => {
    try {
      const peer = peerOf(request.socket);
      if (!(await serveCached(parts, peer, request, response))) await forward(parts, peer, request, response);
    } catch (err) {
      parts.log.debug({ err }, 'a request failed');
      if (response.headersSent) return void response.destroy();
      response.setHeader('retry-after', '5');
      sendJson(response, 503, { error: { code: 'no_controller', message: 'the relay cannot reach the controller' } });
    }
  };

/** Sends a request to the controller on behalf of `peer`. */
async function send(
  { uplink }: Parts,
  peer: RelayPeer,
  options: RequestOptions,
  body?: Readable,
): Promise<IncomingMessage> {
  while (uplink.multiplexer === undefined)
    await once(uplink, 'connected', { signal: AbortSignal.timeout(UPLINK_WAIT_MS) });
  const { multiplexer } = uplink;
  const createConnection = () => new ChannelStream(multiplexer.open({ kind: 'http', ...peer }));
  return new Promise((resolve, reject) => {
    const outgoing = httpRequest({ ...options, createConnection }, resolve).on('error', reject);
    if (body === undefined) outgoing.end();
    else body.pipe(outgoing);
  });
}

async function forward(
  parts: Parts,
  peer: RelayPeer,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (response.destroyed) return;
  const closed = new AbortController();
  response.once('close', () => closed.abort());
  const headers = { ...request.headers, connection: 'close' };
  const upstream = await send(
    parts,
    peer,
    { method: request.method, path: request.url, headers, signal: closed.signal },
    request,
  );
  response.writeHead(upstream.statusCode ?? 502, upstream.headers).setTimeout(STALLED_MS, () => response.destroy());
  await pipeline(upstream, response);
}

/** Returns false if the request has to be forwarded instead. */
async function serveCached(
  parts: Parts,
  peer: RelayPeer,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<boolean> {
  const [path, hash] = /^\/blobs\/([0-9a-f]{64})$/.exec(request.url ?? '') ?? [];
  if (request.method !== 'GET' || hash === undefined) return false;
  const { authorization } = request.headers;
  const options = { path, headers: authorization === undefined ? {} : { authorization } };
  // The controller decides on every request whether this host may have the blob, even if it is cached.
  const head = (await send(parts, peer, { ...options, method: 'HEAD' })).resume();
  if (head.statusCode !== 200) return false;
  countAsHolder(request.socket);
  const size = Number(head.headers['content-length']);
  const start = requestedOffset(request, response, size);
  if (start === undefined) return true;
  const blob = parts.cache.get(hash, size, () => download(parts, peer, options, size));
  if (blob === undefined) return false;
  writeBlobHead(response, start, size).setTimeout(STALLED_MS, () => response.destroy());
  await pipeline(blob.read(start), response);
  return true;
}

/** Yields a blob's content. Resumes after a takeover, or after the controller gave the download slot to another host. */
async function* download(parts: Parts, peer: RelayPeer, options: RequestOptions, size: number): AsyncIterable<Buffer> {
  for (let offset = 0, failures = 0; offset < size;) {
    try {
      const response = await send(parts, peer, {
        ...options,
        headers: { ...options.headers, range: `bytes=${offset}-` },
      });
      if (response.statusCode !== (offset === 0 ? 200 : 206)) {
        response.destroy();
        throw new Error(`the controller returned HTTP ${response.statusCode}`);
      }
      for await (const chunk of response as AsyncIterable<Buffer>) {
        offset += chunk.length;
        failures = 0;
        yield chunk;
      }
      return;
    } catch (error) {
      if (++failures === MAX_ATTEMPTS) throw error;
      await pause(RETRY_MS, undefined, { signal: parts.stopped });
    }
  }
}
