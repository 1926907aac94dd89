/** Values of rollout settings. Separate from their schemas, so that the CLI can start without loading zod. */

export const FAILURE_ACTIONS = ['stop', 'rollback', 'continue'] as const;

export const SOAK_CHECKS = ['probe', 'units', 'restarts', 'oom', 'listeners', 'errors', 'prometheus'] as const;

export const SKIPPABLE_CHECKS = [...SOAK_CHECKS, 'connection'] as const;

export const BATCH_PERCENT = /^(100|[1-9]\d?)%$/;

export const MAX_SOAK_MS = 86_400_000;

/** The `maxUnavailable` of a role whose hosts may all be down at the same time. */
export const ALL_AT_ONCE = 1_000_000;
