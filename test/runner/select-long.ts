// Decides which long jobs run, and in which order.
import type { Job } from './long-jobs.ts';
import type { Passes } from './passes.ts';

/** A job's full name selects only that job, and any other text selects every job that contains it. */
export function jobsMatching(patterns: readonly string[], jobs: readonly Job[]): readonly Job[] {
  if (patterns.length === 0) return jobs;
  const matches = patterns.flatMap((pattern) => {
    const found = jobs.find(({ name }) => name === pattern) ?? jobs.filter(({ name }) => name.includes(pattern));
    if (Array.isArray(found) && found.length === 0)
      throw new Error(`No long test matches "${pattern}". List them with --list.`);
    return found;
  });
  return [...new Set(matches)];
}

/** Puts new jobs first, and then the longest, so that the lanes finish together. */
export function longestFirst(jobs: readonly Job[], passes: Passes): readonly Job[] {
  const seconds = ({ name }: Job): number => passes.get(name)?.seconds ?? Number.MAX_SAFE_INTEGER;
  return jobs.toSorted((a, b) => seconds(b) - seconds(a));
}

/** Deals out the items in turn, and returns the share of a shard such as `2/8`. */
export function shardOf<Item>(items: readonly Item[], shard = '1/1'): readonly Item[] {
  const [, index = 0, count = 0] = (/^(\d{1,3})\/(\d{1,3})$/.exec(shard) ?? []).map(Number);
  if (index < 1 || index > count) throw new Error(`--shard: "${shard}" is not a shard. Use, for example, 2/8.`);
  return items.filter((_, i) => i % count === index - 1);
}
