import type { CodeTable } from '../entry.ts';

/** Warnings from the other bundled roles. */
export const SERVICE_WARNINGS = {} as const satisfies CodeTable;
