import type { CodeTable } from '../entry.ts';

/** Warnings from the controller about plans and runs. */
export const PLAN_WARNINGS = {} as const satisfies CodeTable;
