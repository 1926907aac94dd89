import { ResourceError } from '../contract/error.ts';
import type { Observed } from '../contract/provider.ts';

/**
 * Number of resources of one kind that are read concurrently: enough to hide disk latency while keeping memory use low.
 */
const CONCURRENCY = 8;

/** Returns the message of a thrown value. */
export const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Returns the result of a read that threw. It has only a reason, so that includes the error's hint. */
export function unknownBecause(error: unknown): { readonly is: 'unknown'; readonly reason: string } {
  const hint = error instanceof ResourceError ? error.hint : undefined;
  const message = reasonOf(error);
  return { is: 'unknown', reason: hint === undefined ? message : `${message.replace(/(?<![.?!])$/, '.')} ${hint}` };
}

/**
 * Reads resources individually with limited concurrency and returns the results in order. A read that throws becomes
 * `unknown`, so one unreadable file does not hide the state of the others.
 */
export async function readEach<Params, State>(
  wanted: readonly Params[],
  read: (params: Params, index: number) => Promise<Observed<State>>,
): Promise<readonly Observed<State>[]> {
  return inSmallGroups(wanted, async (params, index): Promise<Observed<State>> => {
    try {
      return await read(params, index);
    } catch (error) {
      return unknownBecause(error);
    }
  });
}

/** Maps `work` over the items in small concurrent batches and returns the results in order. */
export async function inSmallGroups<One, Result>(
  items: readonly One[],
  work: (one: One, index: number) => Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  for (let start = 0; start < items.length; start += CONCURRENCY) {
    const batch = items.slice(start, start + CONCURRENCY).map((item, i) => work(item, start + i));
    results.push(...(await Promise.all(batch)));
  }
  return results;
}

/** Reads all resources in a single call. If that call fails, every resource is `unknown` with the same reason. */
export async function readTogether<Params, State>(
  wanted: readonly Params[],
  read: (wanted: readonly Params[]) => Promise<readonly Observed<State>[]>,
): Promise<readonly Observed<State>[]> {
  try {
    return await read(wanted);
  } catch (error) {
    return wanted.map(() => unknownBecause(error));
  }
}
