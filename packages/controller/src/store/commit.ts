import type { Database } from './database.ts';

/** A write operation with its arguments. Nothing happens until it is committed. */
export interface StoreWrite<Result = unknown> {
  /** Performs the write within the caller's transaction. Code outside the store uses `commit` instead. */
  applyTo(database: Database): Result;
}

type Operation<Data extends readonly unknown[], Result> = (database: Database, ...data: Data) => Result;

/** Keeps its arguments in fields instead of a closure, so that tests can compare writes. */
class BoundWrite<Data extends readonly unknown[], Result> implements StoreWrite<Result> {
  readonly operation: Operation<Data, Result>;
  readonly data: Data;

  constructor(operation: Operation<Data, Result>, data: Data) {
    this.operation = operation;
    this.data = data;
  }

  applyTo(database: Database): Result {
    return this.operation(database, ...this.data);
  }
}

/**
 * Wraps a database operation, so that calling it returns a write to commit.
 *
 * @example
 *   const dropSession = defineWrite((database, id: string) => database.run('DELETE FROM session WHERE id = ?', id));
 *   commit(database, dropSession(id));
 */
export const defineWrite =
  <Data extends readonly unknown[], Result>(operation: Operation<Data, Result>) =>
  (...data: Data): StoreWrite<Result> =>
    new BoundWrite(operation, data);

type ResultsOf<All extends readonly StoreWrite[]> = { readonly [I in keyof All]: ReturnType<All[I]['applyTo']> };

/**
 * The only way to write to the store. Applies the changes in order in one transaction, which is rolled back if any of
 * them throws. Returns their results once they are on disk.
 */
export const commit = <const All extends readonly StoreWrite[]>(database: Database, ...changes: All): ResultsOf<All> =>
  (changes.length === 0
    ? []
    : database.transaction(() => changes.map((change) => change.applyTo(database)))) as unknown as ResultsOf<All>;

/** Like `commit`, but batched with other writes into a group commit. Use it for independent work on many hosts. */
export const commitBatched = async (database: Database, ...changes: readonly StoreWrite[]): Promise<void> => {
  await database.together(() => commit(database, ...changes));
};
