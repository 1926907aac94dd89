import { titleOf } from '@rolecall/protocol/id-parts';
import { missingFor, openBefore } from '../upstream.ts';
import type { Gate } from './gate.ts';

/** Blocks an instance until each of its dependencies is healthy, or is offline with no changes. */
export const needs: Gate = {
  name: 'needs',
  holds(instance, index) {
    if (instance.step?.always === true) {
      const open = openBefore(index, instance);
      return open && { reason: `${titleOf(open.instance)} has not finished yet`, by: open.instance };
    }
    const { use, job } = instance;
    const after = job === null && index.startingEarly.has(use) ? index.preparing?.neededForFirstStart(use) : undefined;
    const { first, count } = missingFor(index, after === undefined ? instance : { use, after });
    if (first === undefined) return undefined;
    const reason =
      count === 1
        ? `${titleOf(first.instance)} is not up yet`
        : `${titleOf(first.instance)} and ${count - 1} more are not up yet`;
    return { reason, by: first.instance };
  },
};
