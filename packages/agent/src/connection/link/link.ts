import { X509Certificate } from 'node:crypto';
import type { FromAgent, ToAgentOf } from '@rolecall/protocol';
import { MAX_FRAME_BYTES } from '@rolecall/protocol/limits';
import { WebSocket } from 'ws';
import type { Commands } from '../../host/contract.ts';
import type { Log } from '../../log.ts';
import type { Journal } from '../../state/journal/journal.ts';
import { type Identity, requestOptions } from '../client.ts';
import type { ControllerAddresses } from './addresses.ts';
import { type Connection, Dialer } from './dialer.ts';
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
const DAY_MS = 86_400_000;

export interface LinkOptions {
  readonly address: ControllerAddresses;
  readonly identity: Identity;
  readonly journal: Journal;
  readonly commands: Pick<Commands, 'replay'>;
  readonly log: Log;
  readonly factsHash: () => string | undefined;
  readonly hooks: Omit<SessionHooks, 'goAway' | 'addresses' | 'restart'>;
  /** Called before every connection attempt, for example to activate a renewed certificate. */
  readonly beforeTry?: () => void;
  readonly onClosed?: () => void;
  readonly random?: () => number;
}

/** The connection to the controller. Reconnects whenever it is lost, for as long as the agent runs. */
export class Link {
  readonly #options: LinkOptions;
  readonly #output: OutputSender;
  readonly #dialer: Dialer;
  #session: Session | undefined;
  readonly #awaiting = new Set<() => void>();
  #localAddress: string | undefined;
  #certificateDays = 0;

  constructor(options: LinkOptions) {
    this.#options = options;
    this.#dialer = new Dialer({
      addresses: options.address,
      log: options.log,
      random: options.random ?? Math.random,
      maxDelayMs: () => (this.#awaiting.size > 0 ? FAST_RETRY_MS : Number.POSITIVE_INFINITY),
      open: (url) => this.#open(url),
      onOpen: (connection) => this.#begin(connection),
      onClose: (code, reason) => {
        options.log('info', 'connection closed', { code, reason });
        this.#endSession();
      },
    });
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
    this.#dialer.reopen('reconnecting with a new certificate');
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
    this.#dialer.reset();
    return promise.finally(() => {
      clearTimeout(timer);
      this.#awaiting.delete(onWelcome);
    });
  }

  start(): void {
    this.#dialer.start();
  }

  stop(): Promise<void> {
    this.#output.close();
    return this.#dialer.stop('agent stopping');
  }

  #open(url: string): WebSocket {
    const { address, identity, beforeTry } = this.#options;
    beforeTry?.();
    const tls = requestOptions(new URL(url), address, identity);
    this.#certificateDays = daysLeft(tls.cert);
    return new WebSocket(new URL('/agent', url.replace(/^http/, 'ws')), { ...tls, ...SOCKET_OPTIONS });
  }

  #begin({ socket, url, localAddress }: Connection): void {
    const { address, log, journal, hooks, factsHash } = this.#options;
    const goAway = (spreadMs: number) => this.#dialer.expectClose(spreadMs);
    const addresses = (message: ToAgentOf<'welcome' | 'addresses'>) => {
      address.connected(url, message.addresses, message.standbys);
      this.#dialer.accepted(message.standbys ?? []);
    };
    const welcomed = (welcome: ToAgentOf<'welcome'>) => {
      this.#dialer.spreadMs = welcome.spreadMs;
      addresses(welcome);
      log('info', 'connected', { controller: url, host: welcome.host, certificate_days: this.#certificateDays });
      hooks.welcomed(welcome);
      for (const onWelcome of this.#awaiting) onWelcome();
    };
    const restart = () => {
      this.#endSession();
      this.#begin({ socket, url, localAddress });
    };
    this.#localAddress = localAddress;
    this.#session = new Session(socket, journal, this.#output, { ...hooks, welcomed, goAway, addresses, restart }, log);
    this.#session.hello(factsHash());
  }

  #endSession(): void {
    this.#session?.ended();
    this.#session = undefined;
    this.#options.onClosed?.();
  }
}

/** Returns the number of full days until a certificate expires, which is negative if it has. */
const daysLeft = (certificate: Buffer): number =>
  Math.floor((new X509Certificate(certificate).validToDate.getTime() - Date.now()) / DAY_MS);
