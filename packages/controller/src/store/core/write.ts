import type { Transaction } from './transaction.ts';

/** A write operation with its arguments. Nothing happens until it is committed. */
export interface StoreWrite<Result = unknown> {
  readonly operation: Operation<Result>;
  readonly data: readonly unknown[];
  /** Called as soon as the write has been committed or has failed, before any later write is reported. */
  onSettled?(outcome: PromiseSettledResult<Result>): void;
}

export interface Operation<Result = unknown> {
  /** Performs the calls in order. Returns their results, unless they have none. */
  apply(transaction: Transaction, calls: readonly (readonly unknown[])[]): Promise<readonly Result[] | undefined>;
  /** Omitted if calls must not be merged or reordered. */
  readonly merging?: Merging<readonly unknown[]>;
}

interface Merging<Data extends readonly unknown[]> {
  /** Identifies what a call touches, such as `host web-1`. Bulk writes with different keys may be reordered. */
  key(...data: Data): string;
  /** Whether the operation handles several calls with the same key. Otherwise it gets one at a time. */
  readonly repeats?: boolean;
  /** The cost of a call, relative to writing one row. Heavy calls get smaller transactions. */
  readonly weight?: number;
  /** A wider key, such as a table's name. Calls that share it are merged, but do not pass another operation that has it. */
  scope?(...data: Data): string;
}

/**
 * Wraps a database operation, so that calling it returns a write to commit. The operation may be rolled back and run
 * again, so it must have no other effects. It must read through the transaction, because the database waits for it.
 *
 * @example
 *   const dropSession = defineWrite(({ query }: Transaction, hash: string) =>
 *     query.deleteFrom('session').where('hash', '=', hash).execute(),
 *   );
 *   await commit(database, dropSession(hash));
 */
export function defineWrite<Data extends readonly unknown[], Result>(
  perform: (transaction: Transaction, ...data: Data) => Promise<Result>,
): (...data: Data) => StoreWrite<Result> {
  const operation: Operation<Result> = {
    apply: async (transaction, [data]) => [await perform(transaction, ...(data as Data))],
  };
  return (...data) => ({ operation, data });
}

/**
 * Like `defineWrite`, for a write that happens once per host or more often. The calls in one group commit are merged,
 * so that the number of statements does not grow with the number of hosts.
 */
export function defineBulkWrite<Data extends readonly unknown[], Result = undefined>(
  merging: Merging<Data>,
  perform: (transaction: Transaction, calls: readonly Data[]) => Promise<readonly Result[]> | Promise<void>,
): (...data: Data) => StoreWrite<Result> {
  const operation = { merging, apply: perform } as Operation<Result>;
  return (...data) => ({ operation, data });
}

/** A write that does nothing, and does not keep other writes from being merged. */
export const NO_WRITE: StoreWrite<undefined> = defineBulkWrite({ key: () => '', repeats: true }, async () => {})();

/** Returns a write that stores nothing, and calls `callback` once its transaction has been committed. */
export const afterCommit = (callback: () => void): StoreWrite => ({
  ...NO_WRITE,
  onSettled: ({ status }) => status === 'fulfilled' && callback(),
});

type Decision = (reader: Transaction) => Promise<readonly StoreWrite[]>;

/** Returns a write that reads the store to decide what to write. Nothing can change in between. */
export const decideWrites = defineWrite(async (transaction: Transaction, decide: Decision): Promise<void> => {
  await applyWrites(transaction, await decide(transaction));
});

/** Like `decideWrites`, for a decision that reads and writes only what one key covers. It is merged with others. */
export const decideFor = defineBulkWrite(
  { key: (key: string, _decide: Decision) => key },
  async (transaction, calls) => {
    const decided = await Promise.all(calls.map(([, decide]) => decide(transaction)));
    await applyWrites(transaction, decided.flat());
  },
);

/** Performs one write as part of another. */
export const applyWrite = async <Result>(transaction: Transaction, write: StoreWrite<Result>): Promise<Result> =>
  (await write.operation.apply(transaction, [write.data]))?.[0] as Result;

/** Performs writes with the same effect as if they ran in order, and returns their results. */
export async function applyWrites(transaction: Transaction, writes: readonly StoreWrite[]): Promise<unknown[]> {
  const results = new Array<unknown>(writes.length);
  for (const { operation, calls, indexes } of mergeWrites(writes)) {
    const own = await operation.apply(transaction, calls);
    for (const [position, index] of indexes.entries()) results[index] = own?.[position];
  }
  return results;
}

interface Step {
  readonly operation: Operation;
  readonly calls: (readonly unknown[])[];
  readonly indexes: number[];
}

/** Moves each bulk write to the earliest step of its operation, without passing its own key or an ordinary write. */
function mergeWrites(writes: readonly StoreWrite[]): readonly Step[] {
  const steps: Step[] = [];
  const lastStepOf = new Map<string, number>();
  let firstOpenStep = 0;
  for (const [index, { operation, data }] of writes.entries()) {
    const { merging } = operation;
    let position = steps.length;
    if (merging === undefined) firstOpenStep = position + 1;
    else {
      const key = merging.key(...data);
      const scope = merging.scope?.(...data) ?? key;
      const afterKey = (lastStepOf.get(key) ?? -1) + (merging.repeats ? 0 : 1);
      position = Math.max(firstOpenStep, afterKey, lastStepOf.get(scope) ?? 0);
      while (position < steps.length && steps[position]?.operation !== operation) position++;
      lastStepOf.set(key, position).set(scope, position);
    }
    const step = steps[position] ?? { operation, calls: [], indexes: [] };
    steps[position] = step;
    step.calls.push(data);
    step.indexes.push(index);
  }
  return steps;
}
