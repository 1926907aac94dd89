import type { WebSocket } from 'ws';
import { type Carrier, Channel } from './channel.ts';
import { decodeFrames, encodeFrames, FRAME, type Frame, HEADER_BYTES } from './frames.ts';
import type { ChannelRequest } from './messages.ts';

/** Frames are collected for one event-loop turn, or up to this size, and sent as one websocket message. */
const BATCH_BYTES = 32 * 1024;
/** Transfers wait while this much is unsent, so that they cannot delay other channels for long. */
const CONGESTED_BYTES = 512 * 1024;
/** A connection that falls this far behind is unusable. */
const MAX_UNSENT_BYTES = 512 * 1024 ** 2;
/** The most connections that a relay accepts from its network. */
export const MAX_RELAY_CONNECTIONS = 20_000;
/** Handling one batch per event-loop turn keeps a relay with many hosts from starving everyone else. */
export const SOCKET_OPTIONS = { perMessageDeflate: false, maxPayload: 2 * 1024 ** 2, allowSynchronousEvents: false };

export interface MultiplexerHooks {
  /** Receives the messages that concern the connection itself. */
  readonly onControl: (text: string) => void;
  /** Omitted on the relay, because only the relay opens channels. */
  readonly onChannel?: (channel: Channel, request: string) => void;
  /** Called before the connection is dropped because of invalid data, or because a hook threw. */
  readonly onError: (error: unknown) => void;
}

/** Carries many channels over one websocket. */
export class Multiplexer implements Carrier {
  readonly #socket: WebSocket;
  readonly #hooks: MultiplexerHooks;
  readonly #channels = new Map<number, Channel>();
  readonly #waiting = new Set<() => void>();
  #batch: Frame[] = [];
  #batchBytes = 0;
  #lastId = 0;

  constructor(socket: WebSocket, hooks: MultiplexerHooks) {
    this.#socket = socket;
    this.#hooks = hooks;
    socket.on('message', (data: Buffer, isBinary) => {
      if (socket.readyState !== socket.OPEN) return;
      try {
        if (isBinary) for (const frame of decodeFrames(data)) this.#receive(frame);
        else hooks.onControl(data.toString());
      } catch (error) {
        this.#fail(error);
      }
    });
    socket.once('close', () => this.closeChannels());
  }

  get isCongested(): boolean {
    return this.#socket.bufferedAmount >= CONGESTED_BYTES;
  }

  open(request: ChannelRequest): Channel {
    do this.#lastId = (this.#lastId + 1) >>> 0;
    while (this.#channels.has(this.#lastId));
    this.write({ type: FRAME.open, channel: this.#lastId, payload: Buffer.from(JSON.stringify(request)) });
    return this.#add(this.#lastId);
  }

  closeChannels(): void {
    for (const channel of this.#channels.values()) channel.terminate();
  }

  write(frame: Frame): void {
    if (this.#socket.readyState !== this.#socket.OPEN) return;
    if (this.#batch.push(frame) === 1) setImmediate(() => this.#flush());
    this.#batchBytes += HEADER_BYTES + frame.payload.length;
    if (this.#batchBytes >= BATCH_BYTES) this.#flush();
  }

  onceDrained(callback: () => void): void {
    this.#waiting.add(callback);
  }

  remove(channel: number): void {
    this.#channels.delete(channel);
  }

  #add(id: number): Channel {
    const channel = new Channel(id, this);
    this.#channels.set(id, channel);
    return channel;
  }

  #receive(frame: Frame): void {
    const { onChannel } = this.#hooks;
    const channel = this.#channels.get(frame.channel);
    // Frames can still arrive for a channel that this side has closed.
    if (frame.type !== FRAME.open) channel?.receive(frame);
    else if (onChannel === undefined || channel !== undefined) throw new RangeError('unexpected open frame');
    else if (this.#channels.size >= 2 * MAX_RELAY_CONNECTIONS) this.#add(frame.channel).terminate();
    else onChannel(this.#add(frame.channel), frame.payload.toString());
  }

  #flush(): void {
    if (this.#batch.length === 0) return;
    this.#socket.send(encodeFrames(this.#batch), () => this.#wake());
    this.#batch = [];
    this.#batchBytes = 0;
    if (this.#socket.bufferedAmount > MAX_UNSENT_BYTES) this.#fail(new Error('the peer is reading too slowly'));
  }

  #wake(): void {
    for (const callback of this.#waiting) {
      if (this.isCongested) return;
      this.#waiting.delete(callback);
      callback();
    }
  }

  #fail(error: unknown): void {
    this.#hooks.onError(error);
    this.#socket.terminate();
  }
}
