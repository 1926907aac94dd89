import { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { FromAgent, ToAgentOf } from '@rolecall/protocol';
import { MAX_FRAME_BYTES } from '@rolecall/protocol/limits';
import { WebSocket } from 'ws';
import { messageOf } from '../../error.ts';
import type { Commands } from '../../host/contract.ts';
import type { Log } from '../../log.ts';
import type { Journal } from '../../state/journal/journal.ts';
import { type Identity, requestOptions } from '../client.ts';
import type { ControllerAddresses } from './addresses.ts';
import { reconnectDelay, STABLE_AFTER_MS } from './backoff.ts';
import { OutputSender } from './output-sender.ts';
import { Session, type SessionHooks } from './session.ts';

const HANDSHAKE_TIMEOUT_MS = 10_000;
const CLOSE_TIMEOUT_MS = 5_000;
const SOCKET_OPTIONS = {
  perMessageDeflate: false,
  maxPayload: MAX_FRAME_BYTES,
  handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
  closeTimeout: CLOSE_TIMEOUT_MS,
};
/** Maximum retry delay while a caller is waiting for a reconnect. */
const FAST_RETRY_MS = 1_000;
/** Window over which a fleet's first reconnects are spread, until the controller sends its own value. */
const DEFAULT_SPREAD_MS = 5_000;
const DAY_MS = 86_400_000;

export interface LinkOptions {
  readonly address: ControllerAddresses;
  readonly identity: Identity;
  readonly journal: Journal;
  readonly commands: Pick<Commands, 'replay'>;
  readonly log: Log;
  readonly factsHash: () => string | undefined;
  readonly hooks: Omit<SessionHooks, 'goAway'>;
  /** Called before every connection attempt, for example to activate a renewed certificate. */
  readonly beforeTry?: () => void;
  readonly onClosed?: () => void;
  readonly random?: () => number;
}

/** The connection to the controller. Reconnects whenever it is lost, for as long as the agent runs. */
export class Link {
  readonly #options: LinkOptions;
  readonly #output: OutputSender;
  readonly #random: () => number;
  #socket: WebSocket | undefined;
  #session: Session | undefined;
  #timer: NodeJS.Timeout | undefined;
  #failures = 0;
  #spreadMs = DEFAULT_SPREAD_MS;
  #stopped = false;
  #reconnectNow = false;
  readonly #awaiting = new Set<() => void>();
  #localAddress: string | undefined;
  /** The addresses left to try before backing off. */
  #untried: string[] = [];

  constructor(options: LinkOptions) {
    this.#options = options;
    this.#random = options.random ?? Math.random;
    this.#output = new OutputSender(options.commands, this.offer, () => this.#session?.isWelcome() ?? false);
  }

  /** Sends an output frame immediately, or returns false if it can't. */
  readonly offer = (frame: Uint8Array): boolean => this.#session?.offer(frame) ?? false;

  /** The protocol revision in use, or undefined while disconnected. */
  revision(): number | undefined {
    return this.#session?.revision;
  }

  /** The sink for command output. */
  get onOutput(): OutputSender['onOutput'] {
    return this.#output.onOutput;
  }

  /** The source address of the route to the controller, or undefined before the first connection. */
  get localAddress(): string | undefined {
    return this.#localAddress;
  }

  /**
   * Sends a non-durable message and resolves when there is room for more. While disconnected, drops it and resolves to
   * false. The controller will request it again.
   */
  readonly reply = async (message: FromAgent): Promise<boolean> =>
    this.#session?.isWelcome() === true && this.#session.send(message);

  /** Closes the connection and reconnects immediately. */
  relink(): void {
    this.#reconnectNow = true;
    this.#socket?.close(1000, 'reconnecting with a new certificate');
  }

  /**
   * Forces a new connection, retrying quickly, and resolves to true if one is established within `withinMs`. Use it
   * after a change that may have cut this host off, since an existing connection might be unaffected.
   */
  reconnect(withinMs: number): Promise<boolean> {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const timer = setTimeout(() => resolve(false), withinMs);
    const onWelcome = () => resolve(true);
    this.#awaiting.add(onWelcome);
    if (this.#socket === undefined) this.#scheduleRetry();
    else this.#socket.terminate();
    return promise.finally(() => {
      clearTimeout(timer);
      this.#awaiting.delete(onWelcome);
    });
  }

  start(): void {
    try {
      this.#options.beforeTry?.();
      this.#connect();
    } catch (thrown) {
      this.#options.log('error', `cannot connect: ${messageOf(thrown)}`);
      this.#scheduleRetry();
    }
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    clearTimeout(this.#timer);
    this.#output.close();
    const socket = this.#socket;
    if (socket === undefined) return;
    await new Promise<void>((resolve) => {
      socket.once('close', () => resolve());
      if (socket.readyState === socket.CONNECTING) socket.terminate();
      else socket.close(1001, 'agent stopping');
      setTimeout(() => socket.terminate(), 1_000).unref();
    });
  }

  #connect(): void {
    const { address, identity, log, journal, hooks, factsHash } = this.#options;
    if (this.#untried.length === 0) this.#untried = [...address.candidates()];
    const url = this.#untried.shift() ?? address.url;
    const tls = requestOptions(new URL(url), address, identity);
    const socket = new WebSocket(new URL('/agent', url.replace(/^http/, 'ws')), { ...tls, ...SOCKET_OPTIONS });
    const goAway = (spreadMs: number) => {
      this.#spreadMs = spreadMs;
      this.#failures = 0;
    };
    const welcomed = (welcome: ToAgentOf<'welcome'>) => {
      this.#spreadMs = welcome.spreadMs;
      address.connected(url, welcome.addresses);
      log('info', 'connected', { controller: url, host: welcome.host, certificate_days: daysLeft(tls.cert) });
      hooks.welcomed(welcome);
      for (const onWelcome of this.#awaiting) onWelcome();
    };
    const session = new Session(socket, journal, this.#output, { ...hooks, welcomed, goAway }, log);
    let openedAt = Number.POSITIVE_INFINITY;
    socket.on('upgrade', (response) => {
      this.#localAddress = response.socket.localAddress;
      // The controller was reached. If it rejects this host, its other addresses would too.
      this.#untried = [];
    });
    socket.on('open', () => {
      openedAt = performance.now();
      session.hello(factsHash());
    });
    socket.on('unexpected-response', (_, response) => {
      void readRefusal(response).then((reason) => {
        log('error', `the controller refused the connection: ${reason}`, { controller: url });
        socket.terminate();
      });
    });
    socket.on('error', (error) => log('warning', `connection failed: ${error.message}`, { controller: url }));
    socket.on('close', (code, reason) => {
      session.ended();
      log('info', 'connection closed', { code, reason: reason.toString('utf8') });
      const wasStable = code === 1000 || performance.now() - openedAt > STABLE_AFTER_MS;
      this.#closed(wasStable);
    });
    this.#socket = socket;
    this.#session = session;
  }

  #closed(wasStable: boolean): void {
    this.#session = undefined;
    this.#socket = undefined;
    this.#options.onClosed?.();
    if (wasStable) this.#failures = 0;
    const reconnectNow = (this.#reconnectNow || this.#untried.length > 0) && !this.#stopped;
    this.#reconnectNow = false;
    if (reconnectNow) this.start();
    else this.#scheduleRetry();
  }

  #scheduleRetry(): void {
    if (this.#stopped) return;
    clearTimeout(this.#timer);
    const usualMs = reconnectDelay(this.#failures++, this.#spreadMs, this.#random);
    const waitMs = this.#awaiting.size > 0 ? Math.min(usualMs, FAST_RETRY_MS) : usualMs;
    this.#options.log('debug', 'reconnecting', { in_ms: Math.round(waitMs) });
    this.#timer = setTimeout(() => this.start(), waitMs);
  }
}

/** Returns the number of full days until a certificate expires, which is negative if it has. */
const daysLeft = (certificate: Buffer): number =>
  Math.floor((new X509Certificate(certificate).validToDate.getTime() - Date.now()) / DAY_MS);

/** A refusal is only one sentence long. */
const MAX_REFUSAL = 500;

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
