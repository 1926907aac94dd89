import type { CommandEvent } from '@rolecall/protocol';
import type { CommandFeed } from './command-feed.ts';

/** Merges the feeds of all hosts for one caller. Hosts take turns, so that one with much output does not hold up the others. */
export class CommandReader {
  readonly #open = new Set<CommandFeed>();
  readonly #ready = new Set<CommandFeed>();
  readonly #deadline: number;
  readonly #graceMs: number;
  #wake: () => void = () => {};
  #isClosed = false;

  /** Hosts are given up once `timeoutMs` has passed and nothing has arrived for `graceMs`. */
  constructor(timeoutMs: number, graceMs: number) {
    this.#deadline = performance.now() + timeoutMs;
    this.#graceMs = graceMs;
  }

  add(feed: CommandFeed): void {
    this.#open.add(feed);
  }

  /** The feed has something new. */
  notify(feed: CommandFeed): void {
    this.#ready.add(feed);
    this.#wake();
  }

  close(): void {
    this.#isClosed = true;
    this.#wake();
  }

  /** Yields events until every host has ended or is given up. */
  async *events(): AsyncIterable<CommandEvent> {
    while (this.#open.size > 0 && !this.#isClosed) {
      const [feed] = this.#ready;
      if (feed !== undefined) yield* this.#turnOf(feed);
      else if (!(await this.#waitForNews())) break;
    }
    if (!this.#isClosed) yield* [...this.#open].map((feed) => feed.timeoutEvent());
  }

  *#turnOf(feed: CommandFeed): Iterable<CommandEvent> {
    this.#ready.delete(feed);
    if (!this.#open.has(feed)) return;
    yield* feed.output();
    if (feed.hasOutput) this.#ready.add(feed);
    const last = feed.lastEvent();
    if (last === undefined) return;
    this.#open.delete(feed);
    yield last;
  }

  /** Only time spent here counts against the grace period: a slow reader is not the hosts' fault. */
  async #waitForNews(): Promise<boolean> {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const timer = setTimeout(() => resolve(false), Math.max(0, this.#deadline - performance.now()) + this.#graceMs);
    this.#wake = () => resolve(true);
    return promise.finally(() => clearTimeout(timer));
  }
}
