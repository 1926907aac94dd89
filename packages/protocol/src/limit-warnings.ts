import type { Warning } from './change.ts';
import type { CodeTable } from './codes/entry.ts';
import { RESOURCE_WARNINGS } from './codes/warnings/resources.ts';
import { diagnostic, warningAbout } from './diagnostic.ts';

/** The most warnings that the plan of one instance can carry. */
export const MAX_WARNINGS = 100;

/** Whether it is a note of the agent or a built-in kind. The other tables are omitted to keep the agent small. */
export const isNote = ({ code = '' }: Warning): boolean => (RESOURCE_WARNINGS as CodeTable)[code]?.isNote === true;

/**
 * Truncates a list of warnings to the limit, notes first. If warnings are lost too, the last one reports that. A
 * truncated list is always full, so that the controller knows that a note may be missing.
 */
export function limitWarnings(all: readonly Warning[]): Warning[] {
  let roomForNotes = MAX_WARNINGS - all.filter((warning) => !isNote(warning)).length;
  const warnings = all.filter((warning) => !isNote(warning) || roomForNotes-- > 0);
  const last = warnings[MAX_WARNINGS - 1];
  if (last === undefined || warnings.length === MAX_WARNINGS) return warnings;
  const text = diagnostic('more_warnings', `only ${MAX_WARNINGS} warnings are shown for this role on this host`);
  return [...warnings.slice(0, MAX_WARNINGS - 1), warningAbout(last, text)];
}
