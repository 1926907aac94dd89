import type { Warning } from './change.ts';
import { diagnostic, warningAbout } from './diagnostic.ts';

/** The most warnings that the plan of one instance can carry. */
export const MAX_WARNINGS = 100;

/** The notes of the agent and the built-in kinds. Importing their tables would add 13 KB to the agent. */
export const AGENT_NOTES: readonly string[] = [
  'compose_container_change',
  'compose_container_unmanaged',
  'directory_may_stay',
  'filesystem_not_grown',
  'firewalld_ports_opened',
  'guard_may_write',
  'kept_until_reboot',
  'packages_not_required',
  'reboot_reason',
  'reload_restarts',
  'runs_on_every_apply',
  'selinux_disabled',
];

export const isNote = ({ code = '' }: Warning): boolean => AGENT_NOTES.includes(code);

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
