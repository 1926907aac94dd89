import { statSync } from 'node:fs';
import { findDamageInWorker } from '../../store/disk/damage.ts';

/** A store up to this size is checked in about a second, so every status request gets a new result. */
const SMALL_STORE_BYTES = 256 * 1024 ** 2;
const MAX_AGE_MS = 86_400_000;

export interface StoreCheck {
  /** Start time of the check, in milliseconds since the epoch. */
  readonly at: number;
  /** A description of the damage, or null if the store is intact. */
  readonly damage: string | null;
}

/** Tracks the integrity of a running controller's store. At most one check runs at a time. */
export class StoreMonitor {
  readonly #file: string;
  #last: StoreCheck;
  #running: Promise<StoreCheck> | undefined;

  /** The store must have just passed the check at start-up. */
  constructor(file: string) {
    this.#file = file;
    this.#last = { at: Date.now(), damage: null };
  }

  /** Checks a small store now. For a large one, returns the result of the daily check. */
  async current(): Promise<StoreCheck> {
    const size = statSync(this.#file, { throwIfNoEntry: false })?.size ?? 0;
    return size <= SMALL_STORE_BYTES ? this.#check() : this.#last;
  }

  /** Checks the store if the last result is a day old. */
  async daily(): Promise<StoreCheck> {
    return Date.now() - this.#last.at >= MAX_AGE_MS ? this.#check() : this.#last;
  }

  #check(): Promise<StoreCheck> {
    const at = Date.now();
    this.#running ??= findDamageInWorker(this.#file)
      .then((damage) => {
        this.#last = { at, damage: damage ?? null };
        return this.#last;
      })
      .finally(() => {
        this.#running = undefined;
      });
    return this.#running;
  }
}
