import type { Engine } from './engine.ts';
import type { HostCache } from './host-cache.ts';
import { Reader } from './reader.ts';

/** Write access to the store. Transactions run one at a time, so nothing that one reads can change before it commits. */
export class Transaction extends Reader {
  readonly #engine: Engine;
  readonly #hosts: HostCache;
  #cacheUpdates: ((hosts: HostCache) => void)[] = [];

  constructor(engine: Engine, hosts: HostCache) {
    super(engine.dialect, engine.write);
    this.#engine = engine;
    this.#hosts = hosts;
  }

  /** Updates the host cache if, and as soon as, the transaction commits. */
  updateCache(update: (hosts: HostCache) => void): void {
    this.#cacheUpdates.push(update);
  }

  /** Runs `work` atomically. Only the write queue calls this. */
  async perform<T>(work: () => Promise<T>): Promise<T> {
    const result = await this.#engine.transact(() => {
      this.#cacheUpdates = [];
      return work();
    });
    for (const update of this.#cacheUpdates.splice(0)) update(this.#hosts);
    return result;
  }
}
