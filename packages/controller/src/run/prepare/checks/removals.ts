import { jointRemovalNotes } from '../joint-removals.ts';
import { keptContentNotes } from '../kept-contents.ts';
import { missedTriggerNotes } from '../missed-triggers.ts';
import { refusedRemovals } from '../refused-removals.ts';
import { uncheckedRemovalNotes } from '../unchecked-removals.ts';
import type { Check } from './check.ts';

/** Keeps a removal from deleting something that is still wanted. */
export const removals: Check = {
  refuse: ({ planning, run, nodes }) => refusedRemovals(planning.services, run, [...nodes]),
  report: async ({ planning: { services }, run }) => [
    ...keptContentNotes(run),
    ...(await jointRemovalNotes(services, run)),
    ...(await missedTriggerNotes(services, run)),
    ...(await uncheckedRemovalNotes(services, run)),
  ],
};
