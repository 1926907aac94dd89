/** Returns the pause before a retry. It starts at `initialMs` for retry 0, and doubles up to `maxMs`. */
export const backoffMs = (retry: number, initialMs: number, maxMs: number): number =>
  Math.min(initialMs * 2 ** retry, maxMs);
