import type { Overview } from '@rolecall/protocol';
import type { Problems } from '@rolecall/protocol/problems/find-problems';
import { pluralize } from '../../parts/text.ts';

/** Returns true if there are no problems, nothing awaits approval, and no run is known to be failing. */
export function isAllClear(
  { approvals, runs, away, hiddenSites }: Overview,
  { findings, warnings }: Problems,
): boolean {
  // A long list is truncated, so assume the worst about the missing entries.
  const mayHaveFailures = runs.count > runs.first.length || runs.first.some((run) => run.failed > 0);
  // The problems may be a few seconds older than the overview, from which the message takes its hosts.
  return findings.length + warnings.length + approvals.length + away.count === 0 && !mayHaveFailures && !hiddenSites;
}

/** Returns the all-clear message. Sites that have not been checked for drift are not counted as up to date. */
export function allClearText({ hosts, sites, unchecked, runs }: Overview): string {
  if (hosts === 0) return 'No hosts yet. To enroll one, run this on the controller: controller enroll';
  const linked = hosts === 1 ? 'Your host is connected' : `All ${pluralize(hosts, 'host')} are connected`;
  const known = sites - unchecked.count;
  const applied = known === 0 ? '' : `, and ${pluralize(known, 'site')} ${known === 1 ? 'has' : 'have'} no drift`;
  return `${runs.count === 0 ? 'No runs are in progress, and nothing' : 'Nothing'} needs your attention. ${linked}${applied}.`;
}
