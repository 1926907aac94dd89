import type { Limits } from './limits.ts';

/** Decides when an evaluator's processes have been idle for long enough to be stopped. */
export class IdleTimer {
  readonly #limits: Pick<Limits, 'idleMs' | 'idleInRunMs'>;
  readonly #isInRun: () => Promise<boolean>;
  #timer: NodeJS.Timeout | undefined;

  constructor(limits: Pick<Limits, 'idleMs' | 'idleInRunMs'>, isInRun: () => Promise<boolean> = async () => false) {
    this.#limits = limits;
    this.#isInRun = isInRun;
  }

  /** Calls `expire` after `idleMs`. While a run uses the site, waits for up to `idleInRunMs`. */
  start(expire: () => void): void {
    let idleMs = 0;
    const timer = setTimeout(async () => {
      idleMs += this.#limits.idleMs;
      // Stopping is always safe, because the next call starts new processes.
      const isNeeded = idleMs < this.#limits.idleInRunMs && (await this.#isInRun().catch(() => false));
      if (this.#timer !== timer) return;
      if (isNeeded) timer.refresh();
      else expire();
    }, this.#limits.idleMs).unref();
    this.#timer = timer;
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}
