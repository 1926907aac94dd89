import type { Database } from './database.ts';
import type { StoreWrite } from './write.ts';

export { afterCommit, decideFor, decideWrites, type StoreWrite } from './write.ts';

type ResultsOf<All extends readonly StoreWrite[]> = {
  readonly [I in keyof All]: All[I] extends StoreWrite<infer Result> ? Result : never;
};

/**
 * The only way to write to the store. Applies the writes in order in one transaction, which is rolled back if any of
 * them throws. Resolves with their results once they are durable. Commits take effect in the order of the calls.
 */
export const commit = async <const All extends readonly StoreWrite[]>(
  database: Database,
  ...writes: All
): Promise<ResultsOf<All>> => (writes.length === 0 ? [] : await database.writes.add(writes, true)) as ResultsOf<All>;

/** Like `commit`, but waits for the end of the event-loop turn to share a transaction. Use it for work on many hosts. */
export async function commitBatched(database: Database, ...writes: readonly StoreWrite[]): Promise<void> {
  if (writes.length > 0) await database.writes.add(writes, false);
}
