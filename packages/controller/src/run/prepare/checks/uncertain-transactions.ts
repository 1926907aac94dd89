import { uncertainTransactionNotes } from '../../../plan/index.ts';
import type { Check } from './check.ts';

/** Reports the package transactions that look final, although another role may change them. */
export const uncertainTransactions: Check = {
  report: ({ run, nodes }) => nodes.flatMap((node) => uncertainTransactionNotes(node, run.instances.onHost(node.host))),
};
