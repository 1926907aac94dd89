import { runbookNotes } from '../../versions/runbook-notes.ts';
import type { Check } from './check.ts';

/** Announces the runbooks that get a new version, which changes nothing on their hosts. */
export const newRunbooks: Check = {
  report: async ({ planning, prepared, run, uses }) =>
    (await runbookNotes(planning.services.database, run, prepared.site)).filter(({ about }) =>
      uses.some((use) => use === about),
    ),
};
