import { diagnostic } from '@rolecall/protocol/diagnostic';
import { flatMapAsync } from '../../../async-arrays.ts';
import { warned } from '../../../plan/notes.ts';
import { mismatchFault } from '../../applied/mismatch.ts';
import type { Check } from './check.ts';

/** Warns about the removals and rollbacks that will fail because the agent's ledger is out of date. */
export const staleLedger: Check = {
  report: ({ planning, run, nodes }) =>
    flatMapAsync(nodes, async (node) => {
      const fault = await mismatchFault(planning.services.database, run, node);
      return fault === undefined
        ? []
        : [warned(node.instance, diagnostic('state_mismatch', fault.message, fault.hint))];
    }),
};
