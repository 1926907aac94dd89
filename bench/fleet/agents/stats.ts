/** Statistics for the agents in this process since the last reset. Times are in milliseconds since the epoch. */
export class Stats {
  linked = 0;
  welcomes: number[] = [];
  fetches = 0;
  /** Counts of failed connection and fetch attempts, and of closed connections, by reason. */
  failed: Record<string, number> = {};
  ended: Record<string, number> = {};

  /** How often each job was started. */
  jobs: Record<string, number> = {};

  /** Adds the statistics of another process. */
  add(other: Stats): this {
    this.linked += other.linked;
    this.fetches += other.fetches;
    this.welcomes = this.welcomes.concat(other.welcomes).sort((a, b) => a - b);
    for (const [reason, times] of Object.entries(other.failed)) count(this.failed, reason, times);
    for (const [reason, times] of Object.entries(other.ended)) count(this.ended, reason, times);
    for (const [job, times] of Object.entries(other.jobs)) count(this.jobs, job, times);
    return this;
  }

  reset(): void {
    this.welcomes = [];
    this.fetches = 0;
    this.failed = {};
    this.ended = {};
    this.jobs = {};
  }
}

export function count(counts: Record<string, number>, key: string, times = 1): void {
  counts[key] = (counts[key] ?? 0) + times;
}

export const total = (counts: Readonly<Record<string, number>>): number =>
  Object.values(counts).reduce((sum, times) => sum + times, 0);
