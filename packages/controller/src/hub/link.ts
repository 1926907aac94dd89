import { randomBytes } from 'node:crypto';
import { type FromAgentOf, type HostName, MAX_FRAME_BYTES, type Sha256, type ToAgent } from '@rolecall/protocol';
import { SendQueue } from '@rolecall/protocol/send-queue';
import type { WebSocket } from 'ws';
import { ControllerError } from '../error.ts';
import { CLOSE, type CloseCode } from './close-code.ts';

/** A close frame's reason has room for 123 bytes (RFC 6455 section 5.5). */
const MAX_REASON = 123;

/** Issues the next certificate of the host at the other end of one link, in PEM. */
export type Renew = (request: FromAgentOf<'renew'>) => Promise<string>;

/** One agent's socket: everything that is sent to it goes through here, and never fills memory. */
export class Link {
  readonly host: HostName;
  /** Where it comes from. */
  readonly address: string;
  /** Milliseconds since 1970: the certificate's end, and so the link's. */
  readonly notAfter: number;
  readonly renew: Renew | undefined;
  /** Its next certificate is being issued. */
  renewing = false;
  /** Of the journal that its reports come from; nothing before `hello`. */
  epoch: string | undefined;
  /** Of the messages that both sides speak. */
  revision = 1;
  /** Catalogs that its agent was given last. */
  given: readonly Sha256[] = [];
  /** As its agent was told. */
  heartbeatMs = 600_000;
  /** As of its last heartbeat. */
  isDiskFull = false;
  /** Output streams whose host was asked to go back, until it did. */
  readonly gaps = new Set<string>();
  readonly #socket: WebSocket;
  readonly #ending: () => void;
  readonly #queue: SendQueue;
  /** Milliseconds of the monotonic clock. */
  #heard = performance.now();
  #pinged = Number.NEGATIVE_INFINITY;

  /** `ending` is called once nothing more is taken from the host or sent to it, in a turn of its own. */
  constructor(
    { host, address, notAfter, renew }: Pick<Link, 'host' | 'address' | 'notAfter'> & { readonly renew?: Renew },
    socket: WebSocket,
    ending: () => void,
  ) {
    this.host = host;
    this.address = address;
    this.notAfter = notAfter;
    this.renew = renew;
    this.#socket = socket;
    this.#queue = new SendQueue(socket, { onFull: () => this.close(CLOSE.readsTooSlowly, 'it reads too slowly') });
    this.#ending = ending;
    const heard = () => {
      this.#heard = performance.now();
    };
    socket.on('message', heard);
    socket.on('ping', heard);
    socket.on('pong', heard);
  }

  get isOpen(): boolean {
    return this.#socket.readyState === this.#socket.OPEN;
  }

  /** Milliseconds since anything came from it, by the monotonic clock. */
  silenceAt(now: number): number {
    return now - this.#heard;
  }

  /** For so many milliseconds nobody listened: that is no silence of its host. */
  excuse(missedMs: number): void {
    this.#heard = Math.min(performance.now(), this.#heard + missedMs);
  }

  /**
   * Sends at once, or as soon as there is room.
   * @throws ControllerError `too_large` for what no frame can hold.
   */
  send(message: ToAgent): void {
    const text = JSON.stringify(message);
    if (text.length > MAX_FRAME_BYTES) {
      throw new ControllerError(
        'too_large',
        `a ${message.type} message for ${this.host} has ${text.length} characters`,
        {
          hint: `a message holds at most ${MAX_FRAME_BYTES}; larger things are fetched by their hash`,
        },
      );
    }
    this.#queue.send(text);
  }

  pingOnceABeat(now: number): void {
    if (!this.isOpen || now - this.#pinged < this.heartbeatMs) return;
    this.#pinged = now;
    this.#socket.ping();
  }

  /** Whether the agent answers a ping that is sent now. A pong that was already on its way does not count. */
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

  /** Ends it with a reason; one that does not answer is cut off by `ws` after its `closeTimeout`. */
  close(code: CloseCode, reason: string): void {
    this.#queue.ended();
    this.#socket.close(
      code,
      Buffer.from(reason)
        .subarray(0, MAX_REASON)
        .toString('utf8')
        .replace(/\ufffd$/, ''),
    );
    queueMicrotask(this.#ending);
  }

  /** Ends it without a word: nobody is there. */
  cut(): void {
    this.#socket.terminate();
  }
}
