import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { AgentError, messageOf } from '../error.ts';
import type { settingsFiles } from '../settings.ts';
import { followTakeover, type TakeoverSource } from './follow-takeover.ts';
import { routeTo } from './proxy/route.ts';
import { readProxyFile } from './proxy/settings.ts';

/**
 * The host's TLS credentials and trusted CA. The files are reread for every connection because the certificate gets
 * renewed.
 */
export interface Identity {
  readonly certificateFile: string;
  readonly keyFile: string;
  readonly caFile: string;
  /** The host's proxy settings. Connections are direct if the file doesn't exist. */
  readonly proxyFile?: string;
}

export const identityOf = (files: ReturnType<typeof settingsFiles>): Identity => ({
  certificateFile: files.certificate,
  keyFile: files.key,
  caFile: files.ca,
  proxyFile: files.proxy,
});

export interface ControllerAddress extends TakeoverSource {
  /** `https://HOST:PORT` */
  readonly url: string;
  /** The name in the controller's certificate, if it differs from the host in `url`. */
  readonly serverName?: string | undefined;
}

/** Returns the TLS options for connecting to the controller. */
export const tlsOptions = (address: ControllerAddress, identity: Identity) => ({
  cert: readFileSync(identity.certificateFile),
  key: readFileSync(identity.keyFile),
  ca: readFileSync(identity.caFile),
  minVersion: 'TLSv1.3' as const,
  rejectUnauthorized: true,
  ...(address.serverName === undefined ? {} : { servername: address.serverName }),
});

/** Returns the options for one request to the controller at `url`, through the host's proxy if it has one. */
export const requestOptions = (url: URL, address: ControllerAddress, identity: Identity) => ({
  ...tlsOptions(address, identity),
  agent: routeTo(url, readProxyFile(identity.proxyFile)),
});

/** Enough for a catalog of 20,000 resources with sizeable files. */
const MAX_CATALOG_BYTES = 64 * 1024 * 1024;
const IDLE_TIMEOUT_MS = 30_000;

interface ClientRequest {
  readonly method: 'GET' | 'POST';
  readonly path: string;
  readonly body?: string;
  readonly maxBytes?: number;
}

/** Sends one request on a new connection. Rejects with the code `unreachable`. */
function exchange(
  address: ControllerAddress,
  identity: Identity,
  { method, path, body, maxBytes = MAX_CATALOG_BYTES }: ClientRequest,
  signal = address.takeover,
): Promise<{ readonly status: number; readonly bytes: Buffer }> {
  return new Promise((resolve, reject) => {
    const url = new URL(path, address.url);
    const unreachable = (cause: unknown) =>
      reject(new AgentError('unreachable', `request to ${url} failed: ${messageOf(cause)}`, { cause }));
    const options = { ...requestOptions(url, address, identity), method, signal, timeout: IDLE_TIMEOUT_MS };
    const outgoing = request(url, options, (response) => {
      const status = response.statusCode ?? 0;
      collect(response, maxBytes, outgoing.destroy.bind(outgoing)).then(
        (bytes) => resolve({ status, bytes }),
        unreachable,
      );
    });
    outgoing.on('timeout', () => outgoing.destroy(new Error(`no data received for ${IDLE_TIMEOUT_MS} ms`)));
    outgoing.on('error', unreachable);
    outgoing.end(body);
  });
}

/**
 * Fetches a blob by its hash. Rejects with `refused` if the controller has no such blob for this host, and with
 * `unreachable` otherwise.
 */
export async function fetchBlob(
  address: ControllerAddress,
  identity: Identity,
  hash: string,
  maxBytes = MAX_CATALOG_BYTES,
): Promise<Buffer> {
  const path = `/blobs/${hash}`;
  return followTakeover(address, async (signal) => {
    const { status, bytes } = await exchange(address, identity, { method: 'GET', path, maxBytes }, signal);
    if (status === 200) return bytes;
    throw statusError(isRetryable(status) ? 'unreachable' : 'refused', path, address, status);
  });
}

/** Returns true if a retry may succeed, for example because the controller is overloaded or still starting. */
const isRetryable = (status: number): boolean => status < 400 || status >= 500 || status === 429;

const statusError = (code: FaultCode, path: string, { url }: ControllerAddress, status: number): AgentError =>
  new AgentError(code, `${new URL(path, url)} returned status ${status}`);

/**
 * Posts JSON and returns the parsed response, or an empty object if it isn't JSON. Rejects with the code `unreachable`.
 */
export async function postJson(
  address: ControllerAddress,
  identity: Identity,
  path: string,
  body: object,
): Promise<{ readonly status: number; readonly body: Readonly<Record<string, unknown>> }> {
  const { status, bytes } = await exchange(address, identity, { method: 'POST', path, body: JSON.stringify(body) });
  if (status !== 200 && isRetryable(status)) throw statusError('unreachable', path, address, status);
  return { status, body: parseObject(bytes.toString('utf8')) };
}

function parseObject(text: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}

async function collect(response: IncomingMessage, maxBytes: number, stop: () => void): Promise<Buffer> {
  let bytes: Buffer = Buffer.allocUnsafeSlow(Math.min(Number(response.headers['content-length'] ?? 0), maxBytes));
  let length = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    const needed = length + chunk.length;
    if (needed > maxBytes) {
      stop();
      throw new Error(`the response exceeds ${maxBytes} bytes`);
    }
    if (needed > bytes.length) bytes = enlarged(bytes, Math.max(needed, Math.min(2 * bytes.length, maxBytes)));
    bytes.set(chunk, length);
    length = needed;
  }
  return bytes.subarray(0, length);
}

function enlarged(bytes: Buffer, length: number): Buffer {
  const larger = Buffer.allocUnsafeSlow(length);
  larger.set(bytes);
  return larger;
}

/** Returns the hashes of the catalogs that the controller has recorded as applied to this host. */
export async function fetchAppliedCatalogs(address: ControllerAddress, identity: Identity): Promise<readonly string[]> {
  const path = '/applied-catalogs';
  const { status, bytes } = await exchange(address, identity, { method: 'GET', path });
  const { catalogs } = parseObject(bytes.toString('utf8'));
  if (status === 200 && Array.isArray(catalogs) && catalogs.every((hash) => /^[0-9a-f]{64}$/.test(hash)))
    return catalogs;
  throw statusError(isRetryable(status) ? 'unreachable' : 'refused', path, address, status);
}
