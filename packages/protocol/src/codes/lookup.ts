import type { CodeEntry, CodeTable } from './entry.ts';
import { ERRORS } from './errors.ts';
import { WARNINGS } from './warnings.ts';

const entryIn = (table: CodeTable, code: string): CodeEntry | undefined =>
  Object.hasOwn(table, code) ? table[code] : undefined;

/** Returns undefined for a code that a user's role or a later release defines. */
export const warningEntry = (code: string): CodeEntry | undefined => entryIn(WARNINGS, code);

/** Returns undefined for a code that a user's role or a later release defines. */
export const errorEntry = (code: string): CodeEntry | undefined => entryIn(ERRORS, code);
