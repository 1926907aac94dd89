import type { Change, Difference } from './change.ts';
import { transactionsOf } from './package-transaction.ts';

/**
 * Returns the differences that mean something to a reader. A command's `done` only records that it has to run, and a
 * transaction lists the same packages as `outdated` without being truncated.
 */
export function shownDifferences(change: Pick<Change, 'kind' | 'differences'>): readonly Difference[] {
  const { kind, differences } = change;
  if (kind === 'command' || kind === 'ansible.task') return differences.filter(({ property }) => property !== 'done');
  const hasSteps = transactionsOf(change).some(({ steps }) => steps.length > 0);
  return hasSteps ? differences.filter(({ property }) => property !== 'outdated') : differences;
}
