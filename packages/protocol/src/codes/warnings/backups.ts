import type { CodeTable } from '../entry.ts';

/** Warnings from taking and restoring backups. */
export const BACKUP_WARNINGS = {} as const satisfies CodeTable;
