import type { Overview } from '@rolecall/protocol';

const counted = (count: number, one: string): string => `${count.toLocaleString('en')} ${one}${count === 1 ? '' : 's'}`;

/**
 * Whether nothing is known to need attention. A recent failure counts even if a later run succeeded, because that run may
 * have been limited to other hosts.
 */
export function needsNobody(now: Overview): boolean {
  const { away, approvals, locks, drifted, failed, ending, fullDisks } = now;
  const counts = [away, locks, drifted, failed, ending].map(({ count }) => count);
  const hasProblems = approvals.length > 0 || counts.some((count) => count > 0);
  const hasFullDisk = fullDisks !== undefined && (fullDisks.controller || fullDisks.hosts.count > 0);
  // Only the first entries of a long list are known.
  const mayHaveFailures = now.runs.count > now.runs.first.length || now.runs.first.some((run) => run.failed > 0);
  const mayHaveUnknownDrift =
    now.unchecked.count > now.unchecked.first.length ||
    now.unchecked.first.some(({ drift }) => drift?.is === 'unknown');
  return !hasProblems && !hasFullDisk && !mayHaveFailures && !mayHaveUnknownDrift;
}

/** That all is well, in a sentence that claims no more than is known. */
export function calmText({ hosts, sites, unchecked, runs }: Overview): string {
  if (hosts === 0)
    return 'There are no hosts yet. On the controller, this makes a line that enrols one: controller enroll';
  const linked = hosts === 1 ? 'The one host is linked' : `All ${counted(hosts, 'host')} are linked`;
  const known = sites - unchecked.count;
  const applied = known === 0 ? '' : `, and ${counted(known, 'site')} ${known === 1 ? 'is' : 'are'} as applied`;
  return `${runs.count === 0 ? 'Nothing runs, and nothing' : 'Nothing'} needs you. ${linked}${applied}.`;
}
