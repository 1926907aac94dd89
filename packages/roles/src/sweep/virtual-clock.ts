import { setImmediate } from 'node:timers/promises';
import type { Clock } from '../program/context.ts';
import { type Duration, toMilliseconds } from '../program/duration.ts';

const START = Date.UTC(2030, 0, 1);
/** Stops a procedure that polls forever. */
const MAX_STEPS = 1_000_000;

/** A clock that jumps to its next timer whenever nothing else can run. Code under it must not wait for real I/O. */
export class VirtualClock implements Clock {
  #now = 0;
  readonly #timers: { readonly at: number; readonly fire: () => void }[] = [];

  now(): number {
    return this.#now;
  }

  date(): Date {
    return new Date(START + this.#now);
  }

  /** Calls `fire` after a delay. Timers that are due together fire in the order in which they were set. */
  after(delay: Duration, fire: () => void): void {
    const at = this.#now + Math.max(0, toMilliseconds(delay));
    this.#timers.splice(this.#timers.findLastIndex((timer) => timer.at <= at) + 1, 0, { at, fire });
  }

  sleep(duration: Duration): Promise<void> {
    return new Promise((resolve) => this.after(duration, resolve));
  }

  /** Advances the time until `work` has settled, and returns its result. */
  async run<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    const settle = (): void => {
      isSettled = true;
    };
    work.then(settle, settle);
    for (let step = 0; step < MAX_STEPS; step++) {
      await setImmediate();
      if (isSettled) return work;
      const timer = this.#timers.shift();
      if (timer === undefined) throw new Error('the procedure is waiting for real I/O, or for nothing');
      this.#now = timer.at;
      timer.fire();
    }
    throw new Error(`the procedure has not ended after ${this.#now / 1000} simulated seconds`);
  }
}
