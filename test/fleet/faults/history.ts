import { setTimeout as pause } from 'node:timers/promises';
import type { Store } from './subject.ts';

/** The expected state of a key. An operation that was not acknowledged may or may not have happened. */
type Expected = 'present' | 'deleted' | 'unknown';

/** The keys on which the service disagrees with what it acknowledged. */
export interface Anomalies {
  readonly lost: readonly string[];
  readonly resurrected: readonly string[];
}

const PAUSE_MS = 200;
const DELETE_EVERY = 3;
const READERS = 8;
const READ_ATTEMPTS = 5;

/** Records every write and delete. Each key is written once and deleted at most once, so its last operation decides. */
export class History {
  readonly #keys = new Map<string, { readonly expected: Expected; readonly at: number }>();
  /**
   * Keys that can be deleted, oldest first, because those are also in old disk images and backups. Every other key
   * is kept: deleting a lost key would hide the loss.
   */
  readonly #live: string[] = [];
  #clock = 0;
  #writes = 0;

  /** The number of operations that have ended. */
  get clock(): number {
    return this.#clock;
  }

  count(expected: Expected): number {
    return [...this.#keys.values()].filter((key) => key.expected === expected).length;
  }

  /** Writes a new key, and sometimes deletes an old one. Returns whether the write was acknowledged. */
  async step(store: Store): Promise<boolean> {
    const key = `key-${String(this.#writes++).padStart(6, '0')}`;
    const isWritten = await this.#record(key, 'present', () => store.put(key, key));
    if (isWritten && this.#writes % 2 === 1) this.#live.push(key);
    const old = isWritten && this.#writes % DELETE_EVERY === 0 ? this.#live.shift() : undefined;
    if (old !== undefined) await this.#record(old, 'deleted', () => store.delete(old));
    return isWritten;
  }

  /** Keeps stepping in the background. Returns a function that stops it. */
  run(store: Store): () => Promise<void> {
    let isStopped = false;
    const running = (async () => {
      while (!isStopped) await Promise.all([this.step(store), pause(PAUSE_MS)]);
    })();
    return () => {
      isStopped = true;
      return running;
    };
  }

  /** After a restore, operations that ended after the backup began may or may not be there. */
  forgetAfter(clock: number): void {
    for (const [key, { at }] of this.#keys) if (at > clock) this.#keys.set(key, { expected: 'unknown', at });
  }

  /** Reads every key whose state is known. Throws if one cannot be read. */
  async verify(store: Store): Promise<Anomalies> {
    const pending = [...this.#keys].filter(([, { expected }]) => expected !== 'unknown');
    const lost: string[] = [];
    const resurrected: string[] = [];
    const reader = async (): Promise<void> => {
      for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
        const [key, { expected }] = next;
        const value = await read(store, key);
        if (expected === 'present' && value !== key) lost.push(key);
        if (expected === 'deleted' && value !== undefined) resurrected.push(key);
      }
    };
    await Promise.all(Array.from({ length: READERS }, reader));
    return { lost: lost.sort(), resurrected: resurrected.sort() };
  }

  async #record(key: string, expected: Expected, operation: () => Promise<void>): Promise<boolean> {
    const isAcknowledged = await operation().then(
      () => true,
      () => false,
    );
    this.#keys.set(key, { expected: isAcknowledged ? expected : 'unknown', at: ++this.#clock });
    return isAcknowledged;
  }
}

async function read(store: Store, key: string, attempts = READ_ATTEMPTS): Promise<string | undefined> {
  try {
    return await store.get(key);
  } catch (cause) {
    if (attempts === 1) throw new Error(`could not read ${key}: ${String(cause)}`, { cause });
    await pause(1_000);
    return read(store, key, attempts - 1);
  }
}
