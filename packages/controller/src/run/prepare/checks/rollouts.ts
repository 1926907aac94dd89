import { restartedTogether } from '../../schedule/together.ts';
import { rolloutEvents } from '../plan-rollouts.ts';
import type { Check } from './check.ts';

/** Chooses the batches of each use, and describes them and their risks. */
export const rollouts: Check = {
  report: async ({ planning: { services }, prepared, run, uses }) => [
    ...restartedTogether(run, uses),
    ...(await rolloutEvents(services, run, prepared, uses)),
  ],
};
