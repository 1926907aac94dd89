import type { Dict } from '../jinja/values.ts';
import { isNo } from './keywords.ts';
import { batchesOf } from './serial.ts';
import { descendantsOf, type TaskNode } from './task-graph.ts';

export interface PlayRollout {
  readonly batch?: number | string | readonly (number | string)[];
  readonly maxFailed?: number;
}

/**
 * Returns the rollout that keeps to a play's `serial`, `throttle` and failure limits, or undefined if it has none.
 * @param isFatalByDefault the setting `any_errors_fatal`
 */
export function rolloutOf(play: TaskNode, hostCount: number, isFatalByDefault = false): PlayRollout | undefined {
  const valuesOf = (keyword: string) =>
    [play, ...descendantsOf(play)]
      .flatMap(({ entry, task }) => [entry[keyword], (task?.given.apply as Dict | undefined)?.[keyword]])
      .filter((value) => value !== undefined);
  const countOf = (size: number | string) =>
    Math.max(1, typeof size === 'number' ? size : Math.floor((hostCount * Number.parseInt(size, 10)) / 100));
  const { serial, max_fail_percentage: percentage, any_errors_fatal: isFatal = isFatalByDefault } = play.entry;
  const limit = Math.min(
    ...valuesOf('throttle')
      .map(Number)
      .filter((throttle) => throttle > 0),
  );
  const sizes = batchesOf(serial);
  const batches = Number.isFinite(limit) ? (sizes ?? [limit]).map((size) => Math.min(countOf(size), limit)) : sizes;
  const batch = batches && { batch: batches.length === 1 ? (batches[0] ?? 1) : batches };
  if ([isFatal, ...valuesOf('any_errors_fatal')].some((value) => !isNo(value))) return { ...batch, maxFailed: 1 };
  if (percentage === undefined || percentage === null) return batch;
  // Ansible counts failures per batch, but a rollout counts them in total. The smallest batch gives the safe limit.
  const smallest = Math.min(hostCount, ...(sizes ?? []).map(countOf));
  const tolerated = Math.floor((smallest * (Number.parseFloat(String(percentage)) || 0)) / 100);
  return { ...batch, maxFailed: Math.max(1, Math.min(tolerated + 1, smallest)) };
}

/** Like `rolloutOf`, for a play whose parts keep to its failure limits. */
export function throttleOf(play: TaskNode, hostCount: number): PlayRollout | undefined {
  const batch = rolloutOf(play, hostCount)?.batch;
  return batch === undefined ? undefined : { batch };
}
