import type { CodeTable } from '../entry.ts';

/** Warnings from the agent and the built-in kinds. */
export const RESOURCE_WARNINGS = {} as const satisfies CodeTable;
