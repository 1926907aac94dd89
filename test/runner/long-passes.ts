// Decides which long jobs run, and in which order.
import { hash } from 'node:crypto';

/** The last time that a job passed. */
export interface Pass {
  /** A hash of the files that it depends on. Empty if it has been started again since. */
  readonly fingerprint: string;
  readonly commit: string;
  /** When it ended, as an ISO 8601 time. */
  readonly at: string;
  readonly seconds: number;
}

export type Passes = Readonly<Record<string, Pass>>;

/** Puts the jobs that never passed first, and then the oldest passes. */
export const stalestFirst = <T extends { readonly name: string }>(jobs: readonly T[], passes: Passes): readonly T[] =>
  jobs.toSorted((a, b) => (passes[a.name]?.at ?? '').localeCompare(passes[b.name]?.at ?? ''));

/** Returns a predicate for the job names in a shard such as `2/8`. A job stays in its shard when others are added. */
export function shardFilter(shard = '1/1'): (name: string) => boolean {
  const [, index = 0, count = 0] = (/^(\d{1,3})\/(\d{1,3})$/.exec(shard) ?? []).map(Number);
  if (index < 1 || index > count) throw new Error(`--shard: "${shard}" is not a shard. Use, for example, 2/8.`);
  return (name) => hash('sha256', name, 'buffer').readUInt32BE() % count === index - 1;
}

export const passText = (pass: Pass | undefined): string =>
  pass === undefined
    ? 'no pass on record'
    : `${pass.at.slice(0, 10)} at ${pass.commit}, ${Math.ceil(pass.seconds / 60)} min`;
