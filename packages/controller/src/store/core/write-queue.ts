import { isDiskFullError } from '../../disk-full.ts';
import { nextTurn } from '../../time-slicing.ts';
import { isStoreClosed } from './engine.ts';
import type { Transaction } from './transaction.ts';
import { applyWrites, type StoreWrite } from './write.ts';

/** Limits how long one transaction blocks the event loop. A single larger commit is not split. */
const MAX_GROUP_WEIGHT = 1_000;

interface Commit {
  readonly writes: readonly StoreWrite[];
  readonly isUrgent: boolean;
  resolve(results: readonly unknown[]): void;
  reject(error: unknown): void;
}

/** Performs commits in order. Those that are waiting share one transaction, and so one disk sync. */
export class WriteQueue {
  readonly #transaction: Transaction;
  readonly #waiting: Commit[] = [];
  #draining: Promise<void> | undefined;
  /** Ends the wait for more commits. */
  #wake = (): void => {};
  #fullAt: number | undefined;

  constructor(transaction: Transaction) {
    this.#transaction = transaction;
  }

  /** When the last commit failed because the disk was full, by `performance.now()`. Undefined if it succeeded. */
  get fullAt(): number | undefined {
    return this.#fullAt;
  }

  /** @param isUrgent If false, the commit waits for the other commits of this event-loop turn. */
  add(writes: readonly StoreWrite[], isUrgent: boolean): Promise<readonly unknown[]> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ writes, isUrgent, resolve, reject });
      this.#draining ??= this.#drain();
      if (isUrgent) this.#wake();
    });
  }

  /** Resolves when the queue is empty. */
  async flush(): Promise<void> {
    this.#wake();
    await this.#draining;
  }

  async #drain(): Promise<void> {
    while (this.#waiting.length > 0) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        if (this.#waiting[0]?.isUrgent) resolve();
        else void nextTurn().then(resolve);
      });
      await this.#commit(this.#takeGroup());
    }
    this.#draining = undefined;
  }

  #takeGroup(): readonly Commit[] {
    let total = 0;
    const end = this.#waiting.findIndex(({ writes }) => {
      for (const { operation } of writes) total += operation.merging?.weight ?? 1;
      return total > MAX_GROUP_WEIGHT;
    });
    return this.#waiting.splice(0, end === -1 ? this.#waiting.length : Math.max(1, end));
  }

  /** If a group fails, its halves are tried separately, so that only the commit that caused the error is rejected. */
  async #commit(group: readonly Commit[]): Promise<void> {
    const writes = group.flatMap((commit) => commit.writes);
    let results: unknown[];
    let hasBegun = false;
    try {
      results = await this.#transaction.perform(() => {
        hasBegun = true;
        return applyWrites(this.#transaction, writes);
      });
    } catch (error) {
      if (isDiskFullError(error)) this.#fullAt = performance.now();
      if (group.length === 1 || !hasBegun || isDiskFullError(error) || isStoreClosed(error)) {
        for (const commit of group) settle(commit, { status: 'rejected', reason: error });
        return;
      }
      await this.#commit(group.slice(0, group.length >> 1));
      return this.#commit(group.slice(group.length >> 1));
    }
    this.#fullAt = undefined;
    for (const commit of group) settle(commit, { status: 'fulfilled', value: results.splice(0, commit.writes.length) });
  }
}

function settle({ writes, resolve, reject }: Commit, outcome: PromiseSettledResult<readonly unknown[]>): void {
  for (const [index, write] of writes.entries()) {
    try {
      write.onSettled?.(outcome.status === 'rejected' ? outcome : { status: 'fulfilled', value: outcome.value[index] });
    } catch (error) {
      reject(error);
    }
  }
  if (outcome.status === 'rejected') reject(outcome.reason);
  else resolve(outcome.value);
}
