import type { ApiError, Fault, Input, Output, Sha256, Verb } from '@rolecall/protocol';
import { ControllerError } from '../../error.ts';
import type { Address } from './address.ts';
import { linesOf } from './lines.ts';
import { sendByNode } from './node-http.ts';
import { type Answer, type Body, type FilePiece, headersFor, isPiece, type Request } from './request.ts';
import { SocketHttp } from './socket-http.ts';
import { DEFAULT_TIMEOUT_MS, Watchdog } from './watchdog.ts';

/** A call that the controller refused, with its own words. */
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

/** An operator's link to a controller: its verbs, typed. */
export interface Client {
  call<V extends Verb>(verb: V, input: Input<V>, signal?: AbortSignal): Promise<Output<V>>;
  /** A streaming verb's answers, as they come; ending the loop ends the call. */
  stream<V extends Verb>(verb: V, input: Input<V>, signal?: AbortSignal): AsyncIterable<Output<V>>;
  /** Stores content under its hash. */
  putBlob(hash: Sha256, content: Uint8Array, signal?: AbortSignal): Promise<void>;
  /** Content by its hash, as it comes; whether it has that hash is for the caller to see. */
  blob(hash: Sha256): AsyncIterable<Uint8Array>;
  /** A backup of the controller itself, in clear, as it comes. */
  backup(withoutArtifacts: boolean): AsyncIterable<Uint8Array>;
  /** Sends a piece of an artifact that was begun. */
  putPiece(hash: Sha256, piece: FilePiece): Promise<Output<'artifacts.begin'>>;
}

/** Calls fail if the controller does not respond at all for `timeoutMs`. */
export function connect(address: Address, timeoutMs = DEFAULT_TIMEOUT_MS): Client {
  const exchange = exchangeWith(address, timeoutMs);
  return {
    async call(verb, input, signal) {
      const answer = await exchange('POST', `/api/${verb}`, JSON.stringify(input), signal);
      return JSON.parse(await text(answer));
    },
    async *stream(verb, input, signal) {
      const answer = await exchange('POST', `/api/${verb}`, JSON.stringify(input), signal);
      for await (const line of linesOf(answer)) yield JSON.parse(line);
    },
    async putBlob(hash, content, signal) {
      await text(await exchange('PUT', `/blobs/${hash}`, content, signal));
    },
    async *blob(hash) {
      yield* await exchange('GET', `/blobs/${hash}`, '');
    },
    async *backup(withoutArtifacts) {
      const path = withoutArtifacts ? '/data?without=artifacts' : '/data';
      yield* await exchange('GET', path, '');
    },
    async putPiece(hash, piece) {
      return JSON.parse(await text(await exchange('PATCH', `/artifacts/${hash}`, piece)));
    },
  };
}

/** What a controller answers, without a word, while it is being started. */
const STARTING = 503;

/** One request; anything but 2xx becomes the error that the controller described. */
type Exchange = (method: string, path: string, body: Body, signal?: AbortSignal) => Promise<Answer['body']>;

function exchangeWith(address: Address, timeoutMs: number): Exchange {
  const socket = address.by === 'socket' ? new SocketHttp(address.path) : undefined;
  const send = ({ body, ...request }: Request): Promise<Answer> => {
    const explain = (cause: Error): Error => (request.signal?.aborted ? cause : unreachable(address, cause));
    if (socket === undefined || isPiece(body)) return sendByNode(address, { ...request, body }, explain);
    return socket.send({ ...request, body }).catch((cause: Error) => Promise.reject(explain(cause)));
  };
  // Any answer will do, so this is a path that does not exist: it needs no token, and costs the controller nothing.
  const probe = async (signal: AbortSignal): Promise<string> =>
    text((await send({ method: 'GET', path: '/probe', headers: {}, body: '', signal })).body);
  return async (method, path, body, cancel) => {
    const watchdog = new Watchdog({ probe, timeoutMs, timeoutError: () => notResponding(address, timeoutMs) });
    const signal = cancel === undefined ? watchdog.signal : AbortSignal.any([cancel, watchdog.signal]);
    const answer = await watchdog.wait(send({ method, path, headers: headersFor(address.token, body), body, signal }));
    if (answer.status < 300) return watchdog.body(answer.body);
    const fault = faultIn(await text(watchdog.body(answer.body)));
    if (fault === undefined && answer.status === STARTING) throw starting(address);
    throw new RefusedError(fault ?? { code: 'http', message: `the controller answered ${answer.status}` });
  };
}

/** What TLS says of a certificate whose authority it was not told to trust. */
const UNTRUSTED = new Set([
  'SELF_SIGNED_CERT_IN_CHAIN',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
]);

const placeOf = (address: Address): string => (address.by === 'socket' ? address.path : address.url.origin);

const starting = (address: Address): ControllerError =>
  new ControllerError('no_controller', `the controller at ${placeOf(address)} is being started`, {
    hint: 'say it again in a moment',
  });

const notResponding = (address: Address, timeoutMs: number): ControllerError =>
  new ControllerError(
    'timed_out',
    `The controller at ${placeOf(address)} has not responded for ${timeoutMs / 1_000} s.`,
    {
      hint: 'It may be frozen or overloaded, and may still process the request. Set ROLECALL_TIMEOUT, for example to 5m, to wait longer.',
    },
  );

function unreachable(address: Address, cause: NodeJS.ErrnoException): ControllerError {
  const where = placeOf(address);
  if (UNTRUSTED.has(cause.code ?? '')) {
    return new ControllerError('untrusted', `${where} shows a certificate that this machine does not trust`, {
      hint: "give its authority's certificate (ca/ca.crt in its data folder) with --ca or ROLECALL_CA_FILE",
      cause,
    });
  }
  return new ControllerError('no_controller', `no controller answers at ${where}: ${cause.message}`, {
    hint: 'start one with: controller install, or controller serve to try it   (or name another with --controller)',
    cause,
  });
}

async function text(body: Answer['body']): Promise<string> {
  const pieces: Uint8Array[] = [];
  for await (const piece of body) pieces.push(piece);
  return Buffer.concat(pieces).toString('utf8');
}

function faultIn(said: string): Fault | undefined {
  try {
    return (JSON.parse(said) as ApiError).error;
  } catch {
    return undefined;
  }
}
