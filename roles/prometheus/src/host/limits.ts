/** Maximum number of down targets that are listed. */
export const MAX_LISTED = 20;

/** Time that a target has to answer a direct test. A slower one is left to Prometheus. */
export const DIRECT_TIMEOUT_MS = 3_000;
