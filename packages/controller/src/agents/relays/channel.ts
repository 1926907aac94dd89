import { EventEmitter } from 'node:events';
import { MAX_FRAME_BYTES } from '@rolecall/protocol/limits';
import type { AgentSocket } from '../hub/agent-socket.ts';
import { FRAME, type Frame, uint32 } from './frames.ts';

/** A sender stops once this many bytes are unconfirmed, so that a slow host holds up only its own channel. */
const WINDOW_BYTES = 1024 * 1024;
/** A receiver confirms bytes in steps of this size. */
const CREDIT_BYTES = 64 * 1024;
/** The close code for a channel that ended without a verdict on its host. The relay opens another. */
export const INTERRUPTED = 1006;
const CLOSED = 3;
const EMPTY: Buffer = Buffer.alloc(0);

/** The shared connection, as a channel sees it. */
export interface Carrier {
  readonly isCongested: boolean;
  write(frame: Frame): void;
  onceDrained(callback: () => void): void;
  remove(channel: number): void;
}

/** One agent's link or one HTTP request within a relay's connection. It behaves like a websocket. */
export class Channel extends EventEmitter implements AgentSocket {
  readonly OPEN = 1;
  readyState = 1;
  /** Bytes that were sent, and that the peer has not confirmed yet. */
  bufferedAmount = 0;
  readonly #id: number;
  readonly #carrier: Carrier;
  #unconfirmed = 0;
  #isPaused = false;
  #onCredit: (() => void) | undefined;

  constructor(id: number, carrier: Carrier) {
    super();
    this.#id = id;
    this.#carrier = carrier;
  }

  get isOpen(): boolean {
    return this.readyState === this.OPEN;
  }

  get hasRoom(): boolean {
    return this.bufferedAmount < WINDOW_BYTES && !this.#carrier.isCongested;
  }

  /** Calls back when there is room, unless the channel closes first. */
  onceRoom(callback: () => void): void {
    if (!this.isOpen) return;
    if (this.hasRoom) callback();
    else if (this.#carrier.isCongested) this.#carrier.onceDrained(() => this.onceRoom(callback));
    else this.once('credit', () => this.onceRoom(callback));
  }

  /** The most recent `onCredit` is called whenever `bufferedAmount` shrinks. */
  send(data: string | Uint8Array, onCredit?: () => void): void {
    this.#onCredit = onCredit;
    this.forward(Buffer.from(data), typeof data !== 'string');
  }

  /** Sends a message without copying or decoding it. */
  forward(payload: Buffer, isBinary: boolean): void {
    this.bufferedAmount += payload.length;
    this.#write(isBinary ? FRAME.binary : FRAME.text, payload);
  }

  ping(payload = EMPTY): void {
    this.#write(FRAME.ping, payload);
  }

  pong(payload: Buffer): void {
    this.#write(FRAME.pong, payload);
  }

  /** Stops confirming messages. Up to one window of them still arrives. */
  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    this.#confirm();
  }

  close(code: number, reason: string): void {
    this.#write(FRAME.close, Buffer.concat([uint32(code), Buffer.from(reason)]));
    this.#closed(code, reason);
  }

  terminate(): void {
    this.close(INTERRUPTED, '');
  }

  /** @throws RangeError if the peer has violated the protocol */
  receive({ type, payload }: Frame): void {
    switch (type) {
      case FRAME.text:
      case FRAME.binary:
        this.#unconfirmed += payload.length;
        if (payload.length > MAX_FRAME_BYTES || this.#unconfirmed > 4 * WINDOW_BYTES) this.close(1009, 'too much data');
        else this.emit('message', payload, type === FRAME.binary);
        this.#confirm();
        break;
      case FRAME.credit:
        this.bufferedAmount = Math.max(0, this.bufferedAmount - payload.readUInt32BE());
        this.#onCredit?.();
        this.emit('credit');
        break;
      case FRAME.ping:
      case FRAME.pong:
        this.emit(type === FRAME.ping ? 'ping' : 'pong', payload);
        break;
      case FRAME.close:
        this.#closed(payload.readUInt32BE(), payload.toString('utf8', 4));
        break;
      default:
        throw new RangeError(`unknown frame type ${type}`);
    }
  }

  #confirm(): void {
    if (this.#isPaused || this.#unconfirmed < CREDIT_BYTES) return;
    this.#write(FRAME.credit, uint32(this.#unconfirmed));
    this.#unconfirmed = 0;
  }

  #write(type: number, payload: Buffer): void {
    if (this.isOpen) this.#carrier.write({ type, channel: this.#id, payload });
  }

  #closed(code: number, reason: string): void {
    if (!this.isOpen) return;
    this.readyState = CLOSED;
    this.#carrier.remove(this.#id);
    queueMicrotask(() => this.emit('close', code, reason));
  }
}
