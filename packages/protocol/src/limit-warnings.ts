import type { Warning } from './change.ts';

/** The most warnings that the plan of one instance can carry. */
export const MAX_WARNINGS = 100;

/** Truncates a list of warnings to the limit. The last one then reports that there are more. */
export function limitWarnings(warnings: readonly Warning[]): Warning[] {
  const last = warnings[MAX_WARNINGS - 1];
  if (last === undefined || warnings.length === MAX_WARNINGS) return [...warnings];
  const sentence = `Further warnings for this role on this host are not shown (the limit is ${MAX_WARNINGS})`;
  return [...warnings.slice(0, MAX_WARNINGS - 1), { ...last, sentence }];
}
