import { randomBytes } from 'node:crypto';
import {
  type AssignmentId,
  type FromAgentOf,
  type HostName,
  MAX_FRAME_BYTES,
  type Sha256,
  type ToAgent,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { SendQueue } from '@rolecall/protocol/send-queue';
import type { AgentSocket } from './agent-socket.ts';
import { CLOSE, type CloseCode } from './close-code.ts';

/** A close frame's reason has room for 123 bytes (RFC 6455 section 5.5). */
const MAX_REASON = 123;

/** Issues a renewed certificate, in PEM, for the host on this connection. */
export type Renew = (request: FromAgentOf<'renew'>) => Promise<string>;

/** The connection to one agent. All outgoing messages pass through its bounded send queue. */
export class Link {
  readonly host: HostName;
  /** Remote address. */
  readonly address: string;
  /** Expiry of the host's certificate, in milliseconds since the epoch. The connection is closed at that time. */
  readonly notAfter: number;
  /** The relay that the agent is connected to, if any. */
  readonly relay: string | undefined;
  readonly renew: Renew | undefined;
  /** Whether a certificate renewal is in progress. */
  renewing = false;
  /** Epoch of the agent's journal. Undefined until `hello`. */
  epoch: string | undefined;
  /** In monotonic milliseconds. */
  readonly openedAt = performance.now();
  /** Assignments that the agent had accepted before this connection, and has not finished. */
  resumed = new Set<AssignmentId>();
  /** Negotiated protocol revision. */
  revision = 1;
  /** Catalogs most recently sent inline. */
  given: readonly Sha256[] = [];
  /** Heartbeat interval that was sent to the agent. */
  heartbeatMs = 600_000;
  /** Disk state as of the last heartbeat. */
  isDiskFull = false;
  /** Output streams for which a resend has been requested but has not arrived yet. */
  readonly gaps = new Set<string>();
  readonly #socket: AgentSocket;
  readonly #onClosing: () => void;
  readonly #queue: SendQueue;
  /** Time of the last incoming frame, in monotonic milliseconds. */
  #lastSeenAt = performance.now();
  #lastPingAt = Number.NEGATIVE_INFINITY;

  /** `onClosing` is called asynchronously once the connection stops sending and receiving. */
  constructor(
    {
      host,
      address,
      notAfter,
      renew,
      relay,
    }: Pick<Link, 'host' | 'address' | 'notAfter'> & Partial<Pick<Link, 'renew' | 'relay'>>,
    socket: AgentSocket,
    onClosing: () => void,
  ) {
    this.host = host;
    this.address = address;
    this.notAfter = notAfter;
    this.renew = renew;
    this.relay = relay;
    this.#socket = socket;
    this.#queue = new SendQueue(socket, {
      onFull: () => this.close(CLOSE.readsTooSlowly, 'the agent is reading too slowly'),
    });
    this.#onClosing = onClosing;
    const touch = () => {
      this.#lastSeenAt = performance.now();
    };
    socket.on('message', touch);
    socket.on('ping', touch);
    socket.on('pong', touch);
  }

  get isOpen(): boolean {
    return this.#socket.readyState === this.#socket.OPEN;
  }

  /** Returns the milliseconds since the last incoming frame. `now` is a monotonic time. */
  silenceAt(now: number): number {
    // A relay handles its agents' heartbeats, and closes the channel of a silent one.
    return this.relay === undefined ? now - this.#lastSeenAt : 0;
  }

  /** Discounts a period in which this process was stalled, so that it does not count as agent silence. */
  excuse(missedMs: number): void {
    this.#lastSeenAt = Math.min(performance.now(), this.#lastSeenAt + missedMs);
  }

  /**
   * Sends a message, queueing it if the socket is backed up.
   * @throws ControllerError `too_large` if it exceeds the frame size limit
   */
  send(message: ToAgent): void {
    const text = JSON.stringify(message);
    if (text.length > MAX_FRAME_BYTES) {
      throw new ControllerError(
        'too_large',
        `the ${message.type} message for ${this.host} is too large (${text.length} characters)`,
        {
          hint: `the limit is ${MAX_FRAME_BYTES} per message; larger content must be fetched by hash`,
        },
      );
    }
    this.#queue.send(text);
  }

  pingOnceABeat(now: number): void {
    if (!this.isOpen || now - this.#lastPingAt < this.heartbeatMs) return;
    this.#lastPingAt = now;
    this.#socket.ping();
  }

  /** Returns whether the agent responds to a new ping in time. A pong that was already in flight does not count. */
  respondsWithin(timeoutMs: number): Promise<boolean> {
    if (!this.isOpen) return Promise.resolve(false);
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const nonce = randomBytes(8);
    const onPong = (data: Buffer): void => void (data.equals(nonce) && resolve(true));
    const giveUp = (): void => resolve(false);
    // If this process was busy, the pong may be waiting to be read.
    const timer = setTimeout(() => setImmediate(giveUp), timeoutMs);
    this.#socket.on('pong', onPong).on('close', giveUp).ping(nonce);
    return promise.finally(() => {
      clearTimeout(timer);
      this.#socket.off('pong', onPong).off('close', giveUp);
    });
  }

  /** Closes the connection with a reason. If the peer does not respond, `ws` terminates it after `closeTimeout`. */
  close(code: CloseCode, reason: string): void {
    this.#queue.ended();
    this.#socket.close(
      code,
      Buffer.from(reason)
        .subarray(0, MAX_REASON)
        .toString('utf8')
        .replace(/\ufffd$/, ''),
    );
    queueMicrotask(this.#onClosing);
  }

  /** Terminates the socket without a close handshake. */
  cut(): void {
    this.#socket.terminate();
  }
}
