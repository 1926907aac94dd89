import type { CodeTable } from '../entry.ts';

/** Warnings from the compiler, the playbook converter and commands that start no run. */
export const COMMAND_WARNINGS = {} as const satisfies CodeTable;
