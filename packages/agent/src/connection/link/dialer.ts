import { reconnectDelay, STABLE_AFTER_MS } from './backoff.ts';
import { type Connection, Search, type SearchOptions } from './search.ts';
import { watchSilence } from './watch-silence.ts';

export type { Connection };

/** Window over which a fleet's first reconnects are spread, until the controller sends its own value. */
const DEFAULT_SPREAD_MS = 5_000;
/** Minimum quiet time before the leader is pinged. It grows with the fleet, for at most 500 pings per second. */
const MIN_PING_MS = 2_000;
/** After losing a cluster's leader, a takeover is expected for this long, and retries do not back off. */
const TAKEOVER_MS = 30_000;
const MIN_RETRY_MS = 1_000;

export interface DialerOptions extends Pick<SearchOptions, 'open' | 'acquireSlot' | 'log'> {
  readonly addresses: { candidates(): readonly string[]; readonly isCluster: boolean };
  /** Called for each new connection, after the previous one has closed. The peer must wait for our first message. */
  readonly onOpen: (connection: Connection) => void;
  readonly onClose: (code: number, reason: string) => void;
  /** Caps the delay before the next attempt. */
  readonly maxDelayMs?: () => number;
  readonly random?: () => number;
}

/**
 * Keeps one websocket open to the leading controller. If the leader goes silent, the standbys are tried, but the
 * connection is only given up once one of them accepts. A leader that merely stalls therefore loses nothing.
 */
export class Dialer {
  /** The window over which the controller wants reconnects to be spread. */
  spreadMs = DEFAULT_SPREAD_MS;
  readonly #options: DialerOptions;
  readonly #random: () => number;
  #current: Connection | undefined;
  /** The connection to a new leader, while the one to the previous leader is closing. */
  #next: Connection | undefined;
  #search: Search | undefined;
  #stopWatching: (() => void) | undefined;
  #leader: string | undefined;
  #lostAt = Number.NEGATIVE_INFINITY;
  #failures = 0;
  #skipDelay = false;
  #stopped = false;

  constructor(options: DialerOptions) {
    this.#options = options;
    this.#random = options.random ?? Math.random;
  }

  start(): void {
    this.#startSearch(0);
  }

  /** Call this when the controller has accepted the connection, and whenever its standbys change. */
  accepted(standbys: readonly string[]): void {
    if (this.#current === undefined) return;
    const { socket, url } = this.#current;
    if (standbys.length > 0 && url !== this.#leader) this.#failures = 0;
    this.#leader = url;
    this.#stopWatching?.();
    if (standbys.length === 0) return;
    this.#stopWatching = watchSilence(socket, Math.max(MIN_PING_MS, this.spreadMs / 2), () => {
      this.#lostAt = performance.now();
      this.#startSearch(this.#random() * this.spreadMs, () => standbys);
      return () => this.#search?.stop();
    });
  }

  /** Call this when the controller announces its shutdown. */
  expectClose(spreadMs: number): void {
    this.spreadMs = spreadMs;
    this.#failures = 0;
  }

  /** Closes the connection cleanly and reconnects immediately. */
  reopen(reason: string): void {
    this.#skipDelay = true;
    this.#current?.socket.close(1000, reason);
  }

  /** Drops the connection or the attempts in progress, and starts again. */
  reset(): void {
    if (this.#current === undefined) this.#startSearch(this.#backoffMs());
    else this.#current.socket.terminate();
  }

  async stop(reason: string): Promise<void> {
    this.#stopped = true;
    this.#search?.stop();
    this.#next?.socket.terminate();
    const socket = this.#current?.socket;
    if (socket === undefined) return;
    await new Promise((resolve) => {
      socket.once('close', resolve).close(1001, reason);
      setTimeout(() => socket.terminate(), 1_000).unref();
    });
  }

  #startSearch(delayMs: number, candidates = () => this.#options.addresses.candidates()): void {
    this.#search?.stop();
    if (this.#stopped) return;
    const { open, acquireSlot, log, addresses, maxDelayMs } = this.#options;
    const { isCluster } = addresses;
    const capped = (ms: number): number => Math.min(ms, maxDelayMs?.() ?? ms);
    // Rotating spreads a fleet over the standbys, and gets past a standby with outdated information.
    let round = Math.floor(this.#random() * candidates().length);
    this.#search = new Search(capped(delayMs), {
      open,
      acquireSlot,
      log,
      isCluster,
      candidates: () => (isCluster ? rotated(candidates(), round++) : candidates()),
      previous: this.#leader === undefined ? undefined : { url: this.#leader, isOpen: this.#current !== undefined },
      retryDelayMs: (sawStandby) => {
        const expectsTakeover = sawStandby || (isCluster && performance.now() - this.#lostAt < TAKEOVER_MS);
        const steadyMs = (Math.max(MIN_RETRY_MS, this.spreadMs) * (1 + this.#random())) / 2;
        return capped(expectsTakeover ? steadyMs : this.#backoffMs());
      },
      onFound: (connection) => this.#found(connection),
    });
  }

  #backoffMs(): number {
    return reconnectDelay(this.#failures++, this.spreadMs, this.#random);
  }

  #found(connection: Connection): void {
    const { log, onOpen, onClose } = this.#options;
    const { socket, url } = connection;
    if (this.#current !== undefined) {
      log('warning', 'another controller has taken over', { controller: url });
      this.#next = connection;
      this.#current.socket.terminate();
      return;
    }
    this.#current = connection;
    const openedAt = performance.now();
    socket.on('error', ({ message }) => log('warning', `connection failed: ${message}`, { controller: url }));
    socket.once('close', (code, reason) => {
      this.#current = undefined;
      this.#stopWatching?.();
      this.#lostAt = performance.now();
      if (code === 1000 || this.#lostAt - openedAt > STABLE_AFTER_MS) this.#failures = 0;
      onClose(code, reason.toString('utf8'));
      this.#replace();
    });
    onOpen(connection);
  }

  #replace(): void {
    const [next, skipDelay] = [this.#next, this.#skipDelay];
    this.#next = undefined;
    this.#skipDelay = false;
    if (next !== undefined && next.socket.readyState === next.socket.OPEN) this.#found(next);
    else this.#startSearch(skipDelay ? 0 : this.#backoffMs());
  }
}

const rotated = (urls: readonly string[], by: number): readonly string[] => [
  ...urls.slice(by % urls.length),
  ...urls.slice(0, by % urls.length),
];
