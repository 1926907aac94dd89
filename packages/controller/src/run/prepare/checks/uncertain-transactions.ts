import { uncertainTransactionNotes } from '../../../plan/index.ts';
import type { Check } from './check.ts';

/** Says which package transactions look final, although another role may change them. */
export const uncertainTransactions: Check = {
  report: ({ run, nodes }) => nodes.flatMap((node) => uncertainTransactionNotes(node, run.instances.onHost(node.host))),
};
