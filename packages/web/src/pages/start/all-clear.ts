import type { Overview } from '@rolecall/protocol';
import { pluralize } from '../../parts/text.ts';

/**
 * Returns true if nothing is known to need attention. A recent failure counts even if a later run succeeded, because
 * that run may have been limited to other hosts.
 */
export function isAllClear(overview: Overview): boolean {
  const { away, approvals, locks, drifted, failed, ending, fullDisks } = overview;
  const counts = [away, locks, drifted, failed, ending].map(({ count }) => count);
  const hasProblems = approvals.length > 0 || counts.some((count) => count > 0);
  const hasFullDisk = fullDisks !== undefined && (fullDisks.controller || fullDisks.hosts.count > 0);
  // Long lists are truncated, so assume the worst about the missing entries.
  const mayHaveFailures =
    overview.runs.count > overview.runs.first.length || overview.runs.first.some((run) => run.failed > 0);
  const mayHaveUnknownDrift =
    overview.unchecked.count > overview.unchecked.first.length ||
    overview.unchecked.first.some(({ drift }) => drift?.is === 'unknown');
  return !hasProblems && !hasFullDisk && !mayHaveFailures && !mayHaveUnknownDrift && !overview.hiddenSites;
}

/** Returns the all-clear message. Sites that have not been checked for drift are not counted as up to date. */
export function allClearText({ hosts, sites, unchecked, runs }: Overview): string {
  if (hosts === 0) return 'No hosts yet. To enroll one, run this on the controller: controller enroll';
  const linked = hosts === 1 ? 'Your host is connected' : `All ${pluralize(hosts, 'host')} are connected`;
  const known = sites - unchecked.count;
  const applied = known === 0 ? '' : `, and ${pluralize(known, 'site')} ${known === 1 ? 'has' : 'have'} no drift`;
  return `${runs.count === 0 ? 'No runs are in progress, and nothing' : 'Nothing'} needs your attention. ${linked}${applied}.`;
}
