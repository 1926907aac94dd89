import { join } from 'node:path';
import type { Output, Sha256 } from '@rolecall/protocol';
import type { Logger } from 'pino';
import { damagedStore } from '../../store/disk/damage.ts';
import type { Pass } from './pass.ts';
import { prune } from './prune.ts';
import { StoreMonitor } from './store-monitor.ts';

/** Hosts reconnect and runs resume right after a start, so the first pass waits. */
const FIRST_PASS_MS = 10 * 60_000;
const INTERVAL_MS = 6 * 3_600_000;

interface Dependencies extends Pick<Pass, 'data' | 'database' | 'blobs'> {
  readonly log: Pick<Logger, 'info' | 'error'>;
  readonly published: () => Promise<ReadonlySet<Sha256>>;
}

/** Periodically checks and prunes the data directory while the controller is running. */
export class Maintenance {
  /** Undefined with PostgreSQL. */
  readonly monitor: StoreMonitor | undefined;
  readonly #deps: Dependencies;
  readonly #stop = new AbortController();
  #timer: NodeJS.Timeout;
  #running: Promise<Output<'data.prune'>> | undefined;
  #lastPass: Output<'data.status'>['lastPass'] = null;

  constructor(deps: Dependencies) {
    this.#deps = deps;
    if (deps.database.dialect === 'sqlite') this.monitor = new StoreMonitor(join(deps.data, 'store.db'));
    this.#timer = this.#schedule(FIRST_PASS_MS);
  }

  get lastPass(): Output<'data.status'>['lastPass'] {
    return this.#lastPass;
  }

  /**
   * Runs a pass. A pass in progress may have read an outdated retention setting, so this waits for it and then runs
   * another.
   */
  async prune(): Promise<Output<'data.prune'>> {
    await this.#running?.catch(() => {});
    this.#running ??= this.#pass().finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  async close(): Promise<void> {
    clearTimeout(this.#timer);
    this.#stop.abort();
    await this.#running?.catch(() => {});
  }

  #schedule(delayMs: number): NodeJS.Timeout {
    const tick = async (): Promise<void> => {
      // A failure is logged and reported by `doctor`.
      await this.prune().catch(() => {});
      if (!this.#stop.signal.aborted) this.#timer = this.#schedule(INTERVAL_MS);
    };
    return setTimeout(tick, delayMs).unref();
  }

  async #pass(): Promise<Output<'data.prune'>> {
    const { data, database, blobs, log, published } = this.#deps;
    const { signal } = this.#stop;
    try {
      // A damaged store may have lost the references that protect runs and blobs.
      const damage = (await this.monitor?.daily())?.damage ?? null;
      if (damage !== null) throw damagedStore(data, damage);
      // If the agent cannot be built, none of its files is served.
      const agentFiles = await published().catch(() => new Set<Sha256>());
      signal.throwIfAborted();
      const pruned = await prune({ data, database, blobs, signal, now: Date.now() }, agentFiles);
      this.#lastPass = { at: Date.now(), error: null };
      log.info(pruned, 'pruned the data directory');
      return pruned;
    } catch (error) {
      this.#lastPass = { at: Date.now(), error: (error as Error).message };
      if (!signal.aborted) log.error({ err: error }, 'could not prune the data directory');
      throw error;
    }
  }
}
