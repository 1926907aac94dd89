import type { ToAgentOf } from '@rolecall/protocol';
import { MISSED_BEATS, REVISION_OF_ADDRESSES, REVISION_OF_RELAYS } from '@rolecall/protocol/limits';
import type { WebSocket } from 'ws';
import { CLOSE } from '../agents/hub/close-code.ts';
import type { Pace } from '../agents/hub/pace.ts';
import { createThrottle } from '../agents/hub/throttle.ts';
import { type Channel, INTERRUPTED } from '../agents/relays/channel.ts';
import type { RelayPeer } from '../agents/relays/messages.ts';
import type { Multiplexer } from '../agents/relays/multiplexer.ts';

/** A channel is paused while this much is waiting to be sent to its agent. */
const MAX_BUFFERED_BYTES = 256 * 1024;
/** Close codes that concern the controller and not the agent, which can therefore stay connected. */
const TRANSIENT: ReadonlySet<number> = new Set([INTERRUPTED, CLOSE.goingAway, CLOSE.notStored]);
const PLAIN_BEAT = '{"type":"beat"}';
/** A close frame's reason has room for 123 bytes. */
const MAX_REASON = 123;

export interface AgentHooks {
  /** The relay's own address. */
  readonly url: string;
  pace(): Pace;
  /** Asks for `attach` to be called once the controller has capacity. */
  enqueue(agent: RelayedAgent): void;
  /** The agent has answered `restart`, and can be attached right away. */
  restarted(agent: RelayedAgent): void;
  welcomed(agent: RelayedAgent): void;
}

/**
 * One agent's connection to the relay. It outlives its channels to the controller: messages are dropped while there is
 * none, and the agent resends what matters after its next `welcome`, exactly as it does after a reconnect.
 */
export class RelayedAgent {
  readonly #socket: WebSocket;
  readonly #peer: RelayPeer;
  readonly #hooks: AgentHooks;
  #phase: 'new' | 'restarting' | 'greeting' | 'welcomed' = 'new';
  #hello = '';
  #channel: Channel | undefined;
  #revision = 0;
  #heartbeatMs: number;
  #silentMs = 0;
  #lastBeat = PLAIN_BEAT;
  /** Whether output was sent since the last ping. A pong confirms output, so then only the controller may send it. */
  #hasNewOutput = false;
  #awaitsPong = false;
  #awaitsRoom = false;
  /** Pings from the controller that the agent has not answered. Unsolicited pongs are not forwarded. */
  #probes = 0;

  constructor(socket: WebSocket, peer: RelayPeer, hooks: AgentHooks) {
    this.#socket = socket;
    this.#peer = peer;
    this.#hooks = hooks;
    this.#heartbeatMs = hooks.pace().heartbeatMs;
    const throttle = createThrottle(socket);
    socket.on('message', (data: Buffer, isBinary) => {
      this.#silentMs = 0;
      throttle(data);
      this.#fromAgent(data, isBinary);
    });
    socket.on('ping', (payload) => this.#onPing(payload));
    socket.on('pong', (payload) => {
      this.#silentMs = 0;
      // The controller's pings have a payload. It uses them to tell a reconnect from a clone.
      if (this.#probes === 0 || payload.length === 0) return;
      this.#probes--;
      this.#channel?.pong(payload);
    });
    socket.once('close', () => this.#channel?.terminate());
  }

  /** Takes the next step towards a session with the controller. */
  attach(multiplexer: Multiplexer): void {
    if (this.#phase === 'greeting') this.#open(multiplexer);
    else if (this.#revision < REVISION_OF_RELAYS) this.#socket.close(1000, 'the controller has restarted');
    else {
      this.#phase = 'restarting';
      this.#socket.send(JSON.stringify({ type: 'restart' }));
    }
  }

  /** Call this regularly, with the interval. Drops an agent that has missed its heartbeats. */
  tick(elapsedMs: number): void {
    // While its socket is paused, an agent is neither heard nor answered, but both sides are alive.
    this.#silentMs = this.#awaitsRoom ? 0 : this.#silentMs + elapsedMs;
    if (this.#awaitsRoom) this.#socket.ping();
    else if (this.#silentMs > MISSED_BEATS * this.#heartbeatMs) this.#socket.terminate();
  }

  terminate(): void {
    this.#socket.terminate();
  }

  #fromAgent(data: Buffer, isBinary: boolean): void {
    if (this.#phase === 'welcomed') {
      this.#hasNewOutput ||= isBinary;
      if (isBinary || !isType(data, 'beat') || this.#isNewBeat(data.toString())) this.#forward(data, isBinary);
    } else if (this.#phase !== 'greeting' && !isBinary && isType(data, 'hello')) {
      const isNew = this.#phase === 'new';
      this.#phase = 'greeting';
      this.#hello = data.toString();
      if (isNew) this.#hooks.enqueue(this);
      else this.#hooks.restarted(this);
    } else if (this.#phase !== 'restarting') this.#socket.close(CLOSE.notUnderstood, 'malformed: unexpected message');
  }

  /** The controller only needs the heartbeats that report a change, such as a full disk. */
  #isNewBeat(beat: string): boolean {
    if (this.#awaitsPong) this.#socket.ping();
    const isNew = beat !== this.#lastBeat;
    this.#lastBeat = beat;
    return isNew;
  }

  #onPing(payload: Buffer): void {
    if (this.#phase !== 'welcomed') return;
    if (this.#hasNewOutput) {
      this.#hasNewOutput = false;
      this.#awaitsPong = true;
      this.#channel?.ping(payload);
    } else this.#socket.pong(payload);
  }

  #forward(data: Buffer, isBinary: boolean): void {
    const channel = this.#channel;
    channel?.forward(data, isBinary);
    if (channel === undefined || channel.hasRoom) return;
    this.#socket.pause();
    if (this.#awaitsRoom) return;
    this.#awaitsRoom = true;
    channel.onceRoom(() => this.#resume());
  }

  #resume(): void {
    this.#awaitsRoom = false;
    this.#socket.resume();
  }

  #open(multiplexer: Multiplexer): void {
    const socket = this.#socket;
    const channel = multiplexer.open({ kind: 'agent', ...this.#peer, hello: this.#hello });
    this.#channel = channel;
    const onSent = (): void => void (socket.bufferedAmount < MAX_BUFFERED_BYTES && channel.resume());
    channel.on('message', (data: Buffer) => {
      if (this.#phase === 'greeting') {
        if (isType(data, 'welcome')) this.#welcome(JSON.parse(data.toString()));
      } else if (isType(data, 'goAway')) channel.terminate();
      else socket.send(data, { binary: false }, onSent);
      if (socket.bufferedAmount >= MAX_BUFFERED_BYTES) channel.pause();
    });
    channel.on('ping', (payload: Buffer) => {
      this.#probes++;
      socket.ping(payload);
    });
    channel.on('pong', (payload: Buffer) => {
      this.#awaitsPong = false;
      socket.pong(payload);
    });
    channel.once('close', (code: number, reason: string) => {
      this.#channel = undefined;
      this.#resume();
      if (socket.readyState !== socket.OPEN) return;
      if (TRANSIENT.has(code)) this.#hooks.enqueue(this);
      else socket.close(code, reason.replace(/[^ -~]/g, '?').slice(0, MAX_REASON));
    });
  }

  /** Replaces the controllers' addresses and pace with the relay's own. */
  #welcome({ standbys: _, ...welcome }: ToAgentOf<'welcome'>): void {
    const pace = this.#hooks.pace();
    const addresses = welcome.revision < REVISION_OF_ADDRESSES ? {} : { addresses: [this.#hooks.url] };
    this.#socket.send(JSON.stringify({ ...welcome, ...pace, ...addresses }));
    this.#phase = 'welcomed';
    this.#hello = '';
    this.#revision = welcome.revision;
    this.#heartbeatMs = pace.heartbeatMs;
    this.#silentMs = 0;
    this.#lastBeat = PLAIN_BEAT;
    this.#hasNewOutput = this.#awaitsPong = false;
    this.#hooks.welcomed(this);
  }
}

/** Checks a message's type. Most messages are ruled out without parsing them. */
function isType(message: Buffer, type: string): boolean {
  if (!message.includes(`"${type}"`)) return false;
  try {
    return JSON.parse(message.toString()).type === type;
  } catch {
    // The controller rejects it.
    return false;
  }
}
