import { mapInTimeSlices, nextTurn, TURN_MS } from '../time-slicing.ts';

/** Default number of hosts to process concurrently. Each may open its own connection to download what it needs. */
const DEFAULT_CONCURRENCY = 500;

/**
 * Maps `items` with at most `concurrency` calls in progress, preserving order. After an error, no further calls are
 * started.
 */
export async function mapWithConcurrency<T, R>(
  items: readonly T[],
  work: (item: T) => Promise<R>,
  concurrency = DEFAULT_CONCURRENCY,
): Promise<readonly R[]> {
  const results: R[] = [];
  const remaining = items.entries();
  const { promise: failed, reject } = Promise.withResolvers<never>();
  let hasFailed = false;
  const pause = timeSlicer();
  const worker = async (): Promise<void> => {
    for (const [index, item] of remaining) {
      if (hasFailed) return;
      try {
        results[index] = await work(item);
        await pause();
      } catch (error) {
        hasFailed = true;
        reject(error);
      }
    }
  };
  const workers = mapInTimeSlices(Array.from({ length: Math.min(concurrency, items.length) }), worker);
  await Promise.race([failed, workers.then((all) => Promise.all(all))]);
  return results;
}

/** SQLite answers without I/O, so work that only reads the store would otherwise never yield to the event loop. */
function timeSlicer(): () => Promise<void> | undefined {
  let until = performance.now() + TURN_MS;
  let turn: Promise<void> | undefined;
  return () => {
    if (performance.now() < until) return undefined;
    turn ??= nextTurn().then(() => {
      until = performance.now() + TURN_MS;
      turn = undefined;
    });
    return turn;
  };
}
