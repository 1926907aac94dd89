import type { CommandEvent } from '@rolecall/protocol';
import type { CommandFeed } from './command-feed.ts';

/**
 * Merges the feeds of all hosts for one caller. Feeds are read round-robin, so that a noisy host does not delay the
 * others.
 */
export class CommandReader {
  readonly #open = new Set<CommandFeed>();
  readonly #ready = new Set<CommandFeed>();
  readonly #deadline: number;
  readonly #graceMs: number;
  #wake: () => void = () => {};
  #isClosed = false;

  /** Hosts time out once `timeoutMs` has passed and nothing has arrived for `graceMs`. */
  constructor(timeoutMs: number, graceMs: number) {
    this.#deadline = performance.now() + timeoutMs;
    this.#graceMs = graceMs;
  }

  add(feed: CommandFeed): void {
    this.#open.add(feed);
  }

  /** Signals that a feed has new events. */
  notify(feed: CommandFeed): void {
    this.#ready.add(feed);
    this.#wake();
  }

  close(): void {
    this.#isClosed = true;
    this.#wake();
  }

  /** Yields events until every host has finished or timed out. */
  async *events(): AsyncIterable<CommandEvent> {
    while (this.#open.size > 0 && !this.#isClosed) {
      if (this.#ready.size === 0 && !(await this.#waitForEvents())) break;
      // This also visits the feeds that become ready meanwhile.
      for (const feed of this.#ready) {
        if (this.#isClosed) return;
        yield* this.#readFeed(feed);
      }
    }
    if (!this.#isClosed) yield* [...this.#open].map((feed) => feed.timeoutEvent());
  }

  async *#readFeed(feed: CommandFeed): AsyncIterable<CommandEvent> {
    this.#ready.delete(feed);
    if (!this.#open.has(feed)) return;
    yield* feed.output();
    if (feed.hasOutput) this.#ready.add(feed);
    const last = feed.lastEvent();
    if (last === undefined) return;
    this.#open.delete(feed);
    yield last;
  }

  /**
   * Waits for a feed to become ready. Only this wait counts against the grace period, so a slow reader cannot make
   * hosts time out.
   */
  async #waitForEvents(): Promise<boolean> {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const timer = setTimeout(() => resolve(false), Math.max(0, this.#deadline - performance.now()) + this.#graceMs);
    this.#wake = () => resolve(true);
    return promise.finally(() => clearTimeout(timer));
  }
}
