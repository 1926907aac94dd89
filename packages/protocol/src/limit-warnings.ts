import type { Warning } from './change.ts';
import { diagnostic, warningAbout } from './diagnostic.ts';

/** The most warnings that the plan of one instance can carry. */
export const MAX_WARNINGS = 100;

/** Truncates a list of warnings to the limit. The last one then reports that there are more. */
export function limitWarnings(warnings: readonly Warning[]): Warning[] {
  const last = warnings[MAX_WARNINGS - 1];
  if (last === undefined || warnings.length === MAX_WARNINGS) return [...warnings];
  const text = diagnostic('more_warnings', `only ${MAX_WARNINGS} warnings are shown for this role on this host`);
  return [...warnings.slice(0, MAX_WARNINGS - 1), warningAbout(last, text)];
}
