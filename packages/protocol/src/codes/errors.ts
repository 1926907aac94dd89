import type { CodeTable } from './entry.ts';

/** Every refusal and error by code. */
export const ERRORS = {} as const satisfies CodeTable;
