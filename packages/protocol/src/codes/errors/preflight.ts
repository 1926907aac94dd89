import type { CodeTable } from '../entry.ts';
import { PREFLIGHT_WARNINGS_OR_ERRORS } from '../warnings/preflight.ts';

/** Findings of preflight checks that stop an apply. */
export const PREFLIGHT_ERRORS = {
  ...PREFLIGHT_WARNINGS_OR_ERRORS,
  mode_not_for_role: {
    meaning: "The role does not support the site's mode.",
    hint: 'remove the use, or choose a role that supports this mode',
  },
  mode_switched: {
    meaning: "The site's mode has changed since its first apply.",
    hint: 'restore the mode, and create a separate site for the other one',
  },
} as const satisfies CodeTable;
