export const MAX_REPAIRS_PER_HOUR = 3;
const HOUR_MS = 3_600_000;

/** Limits immediate repairs, so that Rolecall does not fight another tool over a file. */
export class RepairLimit {
  readonly #times = new Map<string, readonly number[]>();

  /** Counts a repair of a host, or returns false if it has had too many. */
  take(host: string, now: number): boolean {
    const recent = (this.#times.get(host) ?? []).filter((time) => now - time < HOUR_MS);
    if (recent.length >= MAX_REPAIRS_PER_HOUR) return false;
    this.#times.set(host, [...recent, now]);
    return true;
  }
}
