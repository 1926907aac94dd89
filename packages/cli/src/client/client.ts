import type { ApiError, ApiMethod, Fault, Input, Output, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type Address, describeAddress } from './address.ts';
import { Leader } from './leader.ts';
import { linesOf } from './lines.ts';
import { type Answer, type Body, type FileChunk, headersFor } from './request.ts';
import { sendRequest } from './send.ts';
import { DEFAULT_TIMEOUT_MS, Watchdog } from './watchdog.ts';

export interface BackupScope {
  readonly withoutArtifacts?: boolean;
  readonly allowIncomplete?: boolean;
}

/** An error returned by the controller's API. */
export class RefusedError extends Error {
  readonly code: string;
  readonly fault: Fault;
  constructor(fault: Fault) {
    super(fault.message);
    this.name = 'RefusedError';
    this.code = fault.code;
    this.fault = fault;
  }
}

/** A typed client for the controller's API. */
export interface Client {
  call<V extends ApiMethod>(method: V, input: Input<V>, signal?: AbortSignal): Promise<Output<V>>;
  /** Calls a streaming method and yields its results. Breaking out of the loop cancels the call. */
  stream<V extends ApiMethod>(method: V, input: Input<V>, signal?: AbortSignal): AsyncIterable<Output<V>>;
  /** Uploads a blob. */
  putBlob(hash: Sha256, content: Uint8Array, signal?: AbortSignal): Promise<void>;
  /** Streams a blob. The caller is responsible for verifying its hash. */
  blob(hash: Sha256): AsyncIterable<Uint8Array>;
  /** Streams an unencrypted backup of the controller. Call `data.confirm` once it is stored. */
  backup(options?: BackupScope): AsyncIterable<Uint8Array>;
  /** Uploads one chunk of an artifact. Call `artifacts.begin` first. */
  putPiece(hash: Sha256, piece: FileChunk): Promise<Output<'artifacts.begin'>>;
}

type Warn = (warning: string) => void;

/** Calls fail if the controller does not respond at all for `timeoutMs`. */
export function connect(address: Address, timeoutMs = DEFAULT_TIMEOUT_MS, warn?: Warn): Client {
  const exchange = exchangeWith(address, timeoutMs, warn);
  return {
    async call(method, input, signal) {
      const response = await exchange('POST', `/api/${method}`, JSON.stringify(input), signal);
      return JSON.parse(await text(response));
    },
    async *stream(method, input, signal) {
      const response = await exchange('POST', `/api/${method}`, JSON.stringify(input), signal);
      for await (const line of linesOf(response)) yield JSON.parse(line);
    },
    async putBlob(hash, content, signal) {
      await text(await exchange('PUT', `/blobs/${hash}`, content, signal));
    },
    async *blob(hash) {
      yield* await exchange('GET', `/blobs/${hash}`, '');
    },
    async *backup({ withoutArtifacts, allowIncomplete } = {}) {
      // Not query parameters, because a second one would make a 0.1.0 controller ignore `without`.
      const path = allowIncomplete ? '/data/incomplete/unconfirmed' : '/data/unconfirmed';
      yield* await exchange('GET', withoutArtifacts ? `${path}?without=artifacts` : path, '');
    },
    async putPiece(hash, chunk) {
      return JSON.parse(await text(await exchange('PATCH', `/artifacts/${hash}`, chunk)));
    },
  };
}

/** The status, with no error body, that the controller returns while it is starting. */
const STARTING = 503;

/** Sends one request and returns the response body. For a status other than 2xx, throws the controller's error. */
type Exchange = (method: string, path: string, body: Body, signal?: AbortSignal) => Promise<Answer['body']>;

/** Limits how often one request follows the leader to another controller. */
const MAX_ATTEMPTS = 5;

function exchangeWith(configured: Address, timeoutMs: number, warn?: Warn): Exchange {
  const leader = new Leader(configured, (address, request) =>
    sendRequest(address, request, (cause) => (request.signal?.aborted ? cause : unreachable(address, cause))),
  );
  return async (method, path, body, cancel) => {
    for (let attempt = 1; ; attempt++) {
      const address = await leader.find(timeoutMs, cancel);
      const watchdog = watchdogFor(leader, address, timeoutMs);
      const signal = cancel === undefined ? watchdog.signal : AbortSignal.any([cancel, watchdog.signal]);
      const request = { method, path, headers: headersFor(address.token, body), body, signal };
      const response = await watchdog.wait(leader.send(address, request)).catch((error: Error) => {
        leader.invalidate();
        if (!leader.isCluster || attempt === MAX_ATTEMPTS || !wasNeverSent(error)) throw error;
      });
      if (response === undefined) continue;
      for (const warning of JSON.parse(response.warnings ?? '[]')) warn?.(warning);
      if (response.status < 300) return watchdog.body(response.body);
      const fault = parseApiError(await text(watchdog.body(response.body)));
      const { isStandby } = response.cluster;
      if (isStandby && attempt < MAX_ATTEMPTS) continue;
      if (isStandby || (fault === undefined && response.status === STARTING)) throw startingError(address);
      throw new RefusedError(fault ?? { code: 'http', message: `the controller returned HTTP ${response.status}` });
    }
  };
}

const wasNeverSent = ({ cause }: Error): boolean => (cause as NodeJS.ErrnoException | undefined)?.syscall === 'connect';

function watchdogFor(leader: Leader, address: Address, timeoutMs: number): Watchdog {
  const probe = async (signal: AbortSignal): Promise<void> => {
    if (!leader.isCluster) {
      // Any response will do, so request a path that does not exist. It needs no token and is cheap for the controller.
      await text((await leader.send(address, { method: 'GET', path: '/probe', headers: {}, body: '', signal })).body);
    } else if ((await leader.isReplaced(address, signal)) && !signal.aborted) watchdog.abort(leaderChanged(address));
  };
  const watchdog = new Watchdog({ probe, timeoutMs, timeoutError: () => notResponding(address, timeoutMs) });
  return watchdog;
}

/** TLS error codes for a certificate from an untrusted CA. */
const UNTRUSTED = new Set([
  'SELF_SIGNED_CERT_IN_CHAIN',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
]);

const leaderChanged = (address: Address): ControllerError =>
  new ControllerError(
    'no_controller',
    `another controller took over from ${describeAddress(address)} during the request.`,
    {
      hint: 'The request may have been processed. Check with `controller runs` or `controller audit` before you repeat it.',
    },
  );

const startingError = (address: Address): ControllerError =>
  new ControllerError('no_controller', `the controller at ${describeAddress(address)} is still starting`, {
    hint: 'try again in a moment',
  });

const notResponding = (address: Address, timeoutMs: number): ControllerError =>
  new ControllerError(
    'timed_out',
    `the controller at ${describeAddress(address)} has not responded for ${timeoutMs / 1_000} s.`,
    {
      hint: 'It may be frozen or overloaded, and may still process the request. Set ROLECALL_TIMEOUT, for example to 5m, to wait longer.',
    },
  );

function unreachable(address: Address, cause: NodeJS.ErrnoException): ControllerError {
  const where = describeAddress(address);
  if (cause.message === 'socket hang up') {
    return new ControllerError(
      'no_controller',
      `cannot reach the controller at ${where}: it closed the connection without responding`,
      {
        hint: 'It may have stopped or lost its database. Check `controller audit` before you repeat a change.',
        cause,
      },
    );
  }
  if (UNTRUSTED.has(cause.code ?? '')) {
    return new ControllerError('untrusted', `${where} presented a certificate that this machine does not trust`, {
      hint: "specify the controller's CA certificate (ca/ca.crt in its data directory) with --ca or ROLECALL_CA_FILE",
      cause,
    });
  }
  return new ControllerError('no_controller', `cannot reach the controller at ${where}: ${cause.message}`, {
    hint: 'start one with `controller install` (or `controller serve` to try it out), or select one with --controller',
    cause,
  });
}

async function text(body: Answer['body']): Promise<string> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of body) chunks.push(chunk);
  return Buffer.concat(chunks).toString('utf8');
}

function parseApiError(body: string): Fault | undefined {
  try {
    return (JSON.parse(body) as ApiError).error;
  } catch {
    return undefined;
  }
}
