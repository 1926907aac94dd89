import { restartedTogether } from '../../schedule/together.ts';
import { runbookNotes } from '../../versions/runbook-notes.ts';
import { rolloutEvents } from '../plan-rollouts.ts';
import type { Check } from './check.ts';

/** Chooses the batches of each use, and describes them and their risks. */
export const rollouts: Check = {
  report: async ({ planning: { services }, prepared, run, uses }) => [
    ...restartedTogether(run, uses),
    ...(await runbookNotes(services.database, run, prepared.site)),
    ...(await rolloutEvents(services, run, prepared, uses)),
  ],
};
