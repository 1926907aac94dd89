/** Returns the pause before a retry. It starts at `initialMs` for retry 0, and grows by `factor` up to `maxMs`. */
export const backoffMs = (retry: number, initialMs: number, maxMs: number, factor = 2): number =>
  Math.min(initialMs * factor ** retry, maxMs);
