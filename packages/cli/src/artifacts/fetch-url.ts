import { createHash } from 'node:crypto';
import { createWriteStream, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { cacheFolder } from '@rolecall/compiler/content-cache';
import { backoffMs } from '@rolecall/protocol/backoff';
import { sizeText } from '@rolecall/protocol/byte-size';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { fetchThroughProxy, reasonOf } from './fetch-through-proxy.ts';
import type { OnSent } from './send.ts';

/** Maximum number of consecutive attempts that make no progress. */
const MAX_ATTEMPTS = 6;
const INITIAL_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 20_000;
/** The request is retried if the server sends no data for this long. */
const IDLE_TIMEOUT_MS = 30_000;

/** A downloaded file. It stays in the user's cache directory until `drop` is called. */
export interface Fetched {
  readonly path: string;
  drop(): void;
}

/** A permanent failure that is not worth retrying. */
class Refused extends Error {}
class Missing extends Refused {}

export interface Expectation {
  /** True if the caller verifies a checksum afterwards, which makes it safe to resume without an ETag. */
  readonly isKnown: boolean;
  readonly maxBytes?: number;
  /** The hint if the server does not have the file. */
  readonly ifMissing?: string;
}

/** Downloads a URL to a file, resuming an earlier partial download if the content has not changed. */
export async function fetchUrl(url: URL, expected: Expectation, onFetched: OnSent): Promise<Fetched> {
  const dir = join(cacheFolder(), 'downloads');
  mkdirSync(dir, { recursive: true, mode: 0o700 });
  const path = join(dir, createHash('sha256').update(url.href).digest('hex'));
  for (let attempt = 1; ; attempt++) {
    const before = sizeOf(path);
    try {
      await fetchRest(url, path, expected, onFetched);
      const drop = () => [path, tagOf(path)].forEach((file) => void rmSync(file, { force: true }));
      return { path, drop };
    } catch (cause) {
      if (sizeOf(path) > before) attempt = 0;
      if (cause instanceof Refused || attempt === MAX_ATTEMPTS) throw notFetched(url, expected, cause);
    }
    const delayMs = backoffMs(attempt, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS);
    await pause(delayMs * (0.5 + Math.random() / 2));
  }
}

const sizeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0;

/** Path of the sidecar file that stores the download's ETag, which is needed to resume. */
const tagOf = (path: string): string => `${path}.tag`;

async function fetchRest(
  url: URL,
  path: string,
  { isKnown, maxBytes = Infinity }: Expectation,
  onFetched: OnSent,
): Promise<void> {
  const tag = existsSync(tagOf(path)) ? readFileSync(tagOf(path), 'utf8') : '';
  const from = tag === '' && !isKnown ? 0 : sizeOf(path);
  const idle = new AbortController();
  let timer = setTimeout(() => idle.abort(), IDLE_TIMEOUT_MS);
  const resetIdleTimer = () => {
    clearTimeout(timer);
    timer = setTimeout(
      () => idle.abort(new Error(`no data received for ${IDLE_TIMEOUT_MS / 1_000} s`)),
      IDLE_TIMEOUT_MS,
    );
  };
  try {
    const range: Record<string, string> =
      from === 0 ? {} : { range: `bytes=${from}-`, ...(tag === '' ? {} : { 'if-range': tag }) };
    const headers = { 'accept-encoding': 'identity', ...range };
    const response = await fetchThroughProxy(url, { headers, signal: idle.signal });
    if (response.status === 416) {
      await response.body?.cancel();
      // An earlier attempt may have downloaded the whole file. The caller's checksum will confirm that.
      return isKnown ? undefined : discardPartial(path);
    }
    await saveResponse(response, path, from, (bytes) => {
      if (bytes > maxBytes) throw new Refused(`it is larger than ${sizeText(maxBytes)}`);
      resetIdleTimer();
      onFetched(bytes);
    });
  } finally {
    clearTimeout(timer);
  }
}

async function saveResponse(response: Response, path: string, from: number, onFetched: OnSent): Promise<void> {
  if (response.status !== 200 && response.status !== 206) {
    await response.body?.cancel();
    const why = `the server returned ${response.status}`;
    if (response.status === 404 || response.status === 410) throw new Missing(why);
    throw response.status >= 500 || response.status === 429 || response.status === 408
      ? new Error(why)
      : new Refused(why);
  }
  if (response.body === null) throw new Refused('the server sent an empty response');
  const start = response.status === 206 ? from : 0;
  writeFileSync(tagOf(path), strongTag(response), { mode: 0o600 });
  let size = start;
  const counted = async function* (chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      size += chunk.length;
      onFetched(size);
      yield chunk;
    }
  };
  const file = createWriteStream(path, { flags: start === 0 ? 'w' : 'a', mode: 0o600 });
  await pipeline(Readable.fromWeb(response.body as never), counted, file);
  const length = response.headers.get('content-length');
  if (length !== null && size - start !== Number(length))
    throw new Error('the connection closed before the download finished');
}

/** Returns the ETag if it is strong. Weak ETags cannot be used with If-Range (RFC 9110, 13.1.5). */
function strongTag({ headers }: Response): string {
  const tag = headers.get('etag');
  return tag?.startsWith('"') === true ? tag : '';
}

function discardPartial(path: string): never {
  rmSync(path, { force: true });
  rmSync(tagOf(path), { force: true });
  throw new Error('the file on the server is smaller than the partial download');
}

function notFetched(
  { origin, pathname }: URL,
  { ifMissing = 'check the address' }: Expectation,
  cause: unknown,
): ControllerError {
  return new ControllerError('not_fetched', `failed to download ${origin}${pathname}: ${reasonOf(cause)}`, {
    hint:
      cause instanceof Missing
        ? ifMissing
        : 'check the network, and run the command again; the download will resume if the server supports it',
    cause,
  });
}
