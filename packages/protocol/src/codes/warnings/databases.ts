import type { CodeTable } from '../entry.ts';

/** Warnings from the roles that store data. */
export const DATABASE_WARNINGS = {} as const satisfies CodeTable;
