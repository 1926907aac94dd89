/** Resource limits for evaluating a site. */
export interface Limits {
  /** CPU time per call. Time spent waiting for a CPU does not count. */
  readonly callMs: number;
  /** Wall-clock time per call, regardless of machine load. */
  readonly elapsedMs: number;
  /** Extra time for the first call, to cover process startup. */
  readonly startMs: number;
  /** JavaScript heap size. */
  readonly heapMiB: number;
  /** Resident size of the whole process, including buffers outside the heap. */
  readonly residentMiB: number;
  /** Maximum size of one response. */
  readonly lineBytes: number;
  /** Idle time after which a process is stopped. */
  readonly idleMs: number;
  /** The same during a run of the site, which would otherwise wait for new processes after each slow step. */
  readonly idleInRunMs: number;
}

export const LIMITS: Limits = {
  callMs: 10_000,
  elapsedMs: 600_000,
  startMs: 10_000,
  heapMiB: 512,
  residentMiB: 1024,
  lineBytes: 16 * 1024 * 1024,
  idleMs: 5_000,
  idleInRunMs: 180_000,
};
