import type { IncomingMessage } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import { type ClusterHeaders, readClusterHeaders } from '@rolecall/protocol/standby';
import type { WebSocket } from 'ws';
import { messageOf } from '../../error.ts';
import type { Log } from '../../log.ts';

/** How long one controller of a cluster has to respond before the next is tried in parallel. */
const HEAD_START_MS = 1_000;
/** A refusal is only one sentence long. */
const MAX_REFUSAL = 500;

export interface Connection {
  readonly socket: WebSocket;
  readonly url: string;
  readonly localAddress: string | undefined;
}

export interface SearchOptions {
  /** Starts a connection attempt, which must have its own timeout. */
  readonly open: (url: string) => WebSocket;
  /** Limits concurrent attempts in a process with many connections. Resolves to a function that frees the slot. */
  readonly acquireSlot?: ((url: string) => Promise<() => void>) | undefined;
  readonly log: Log;
  /** Returns the addresses for one round of attempts, in order. */
  readonly candidates: () => readonly string[];
  readonly isCluster: boolean;
  /** The leader that stopped responding, and whether the connection to it is still open. */
  readonly previous: { readonly url: string; readonly isOpen: boolean } | undefined;
  readonly retryDelayMs: (sawStandby: boolean) => number;
  readonly onFound: (connection: Connection) => void;
}

/**
 * Tries addresses in rounds until one accepts a websocket. In a cluster, an attempt can outlive its round, so a dead
 * controller does not delay the others, and a busy one gets its full timeout.
 */
export class Search {
  readonly #options: SearchOptions;
  readonly #pending = new Map<string, WebSocket | undefined>();
  #timer: NodeJS.Timeout;
  #stopped = false;

  constructor(delayMs: number, options: SearchOptions) {
    this.#options = options;
    this.#timer = setTimeout(() => void this.#round(), delayMs);
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
    for (const socket of this.#pending.values()) socket?.terminate();
  }

  async #round(): Promise<void> {
    const { candidates, isCluster, previous, retryDelayMs, log } = this.#options;
    const queue = [...candidates()];
    const tried = new Set(previous?.isOpen ? [previous.url] : []);
    let sawStandby = false;
    for (let url = queue.shift(); url !== undefined && !this.#stopped; url = queue.shift()) {
      if (tried.has(url) || this.#pending.has(url)) continue;
      tried.add(url);
      const attempt = this.#attempt(url).catch((error) => void log('error', `cannot connect: ${messageOf(error)}`));
      const headStart = isCluster ? [pause(HEAD_START_MS, undefined, { ref: false })] : [];
      const response = await Promise.race([attempt, ...headStart]);
      if (!response?.isStandby) continue;
      sawStandby = true;
      if (response.leader === undefined) continue;
      // There has been no takeover yet, so spare the other standbys a TLS handshake from every host.
      if (isCluster && response.leader === previous?.url) queue.length = 0;
      queue.unshift(response.leader);
    }
    if (this.#stopped) return;
    const delayMs = retryDelayMs(sawStandby);
    log('debug', 'reconnecting', { in_ms: Math.round(delayMs) });
    this.#timer = setTimeout(() => void this.#round(), delayMs);
  }

  /** Resolves when the attempt is over, with the headers of the refusal if there was one. */
  async #attempt(url: string): Promise<ClusterHeaders | undefined> {
    this.#pending.set(url, undefined);
    const release = await this.#options.acquireSlot?.(url);
    try {
      return this.#stopped ? undefined : await this.#connect(url);
    } finally {
      this.#pending.delete(url);
      release?.();
    }
  }

  #connect(url: string): Promise<ClusterHeaders | undefined> {
    const { open, log, onFound } = this.#options;
    const { promise, resolve } = Promise.withResolvers<ClusterHeaders | undefined>();
    const socket = open(url);
    this.#pending.set(url, socket);
    let refusal: ClusterHeaders | undefined;
    let localAddress: string | undefined;
    socket.once('upgrade', (response) => {
      localAddress = response.socket.localAddress;
    });
    socket.once('unexpected-response', async (_, response) => {
      refusal = readClusterHeaders(response.headers);
      if (refusal.isStandby) log('debug', 'the controller is a standby', { controller: url });
      else log('error', `the controller refused the connection: ${await readRefusal(response)}`, { controller: url });
      socket.terminate();
    });
    socket.on('error', ({ message }) => {
      if (!this.#stopped && refusal === undefined) log('warning', `connection failed: ${message}`, { controller: url });
    });
    socket
      .once('close', () => resolve(refusal))
      .once('open', () => {
        this.#pending.delete(url);
        resolve(undefined);
        this.stop();
        onFound({ socket, url, localAddress });
      });
    return promise;
  }
}

/** Reads the start of a rejected upgrade's response body. Never rejects. */
async function readRefusal(response: IncomingMessage): Promise<string> {
  let text = '';
  try {
    for await (const chunk of response) {
      text += chunk;
      if (text.length > MAX_REFUSAL) break;
    }
  } catch {
    // The response was cut off. Use whatever arrived.
  }
  return text.slice(0, MAX_REFUSAL).trim() || `status ${response.statusCode}`;
}
