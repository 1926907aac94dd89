import { refusedRemovals } from '../refused-removals.ts';
import type { Check } from './check.ts';

/** Keeps a removal from deleting something that is still wanted. */
export const removals: Check = { refuse: ({ planning, run, nodes }) => refusedRemovals(planning.services, run, nodes) };
