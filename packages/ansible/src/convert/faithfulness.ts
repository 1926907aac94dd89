import { MINOR_DIFFERENCES } from './inexact-tasks.ts';
import type { Finding, Findings } from './report.ts';

/** These only concern a site that replaces the playbook, or a host task makes up for them. */
const IRRELEVANT = [
  /^omitted, because (?!no host matches)/,
  /of a procedure and not a desired state/,
  /^copied to project\//,
  /^it reads the site's project\.ts/,
  /^(?!.*is newly generated).*is now a secret/,
  /^tasks without `become` run as the remote user/,
  /^`(environment` reaches|ignore_errors` only covers|order: shuffle`)/,
  /^the host repeats the check/,
  // If it matters, the plan fails.
  /\ba plan (fails|cannot read|that (reads|needs) it fails)/,
];

/** These concern the order among hosts. */
const BETWEEN_HOSTS = /^`(serial|throttle|any_errors_fatal|max_fail_percentage|run_once)`|wait for `run_once`/;

/** These do not make a host end up differently, or the operator can act on them. */
const WARNINGS = [
  MINOR_DIFFERENCES,
  /is newly generated/,
  /^omitted, because no host matches/,
  /^`no_log` hides|^`diff: false`|in plain text/,
  /^tasks without `become` run as root/,
  /^`(tags` from a variable|throttle` becomes|delegate_to` splits)/,
  /^the (role|play)'s arguments are not validated/,
  /^the variable ansible_python_interpreter|^the setting \w+_PATH is not applied/,
];

/**
 * Sorts the findings about a playbook that is to run without a review. A difference is a reason to refuse, unless it is
 * listed here.
 */
export function judgeFindings(
  { left, differences }: Pick<Findings, 'left' | 'differences'>,
  hasSeveralHosts: boolean,
): Record<'reasons' | 'warnings', readonly Finding[]> {
  const isIn = (patterns: readonly RegExp[], { what }: Finding) => patterns.some((pattern) => pattern.test(what));
  const ignored = hasSeveralHosts ? IRRELEVANT : [...IRRELEVANT, BETWEEN_HOSTS];
  const relevant = differences.filter((finding) => !isIn(ignored, finding));
  return {
    reasons: [...left, ...relevant.filter((finding) => !isIn(WARNINGS, finding))],
    warnings: relevant.filter((finding) => isIn(WARNINGS, finding)),
  };
}
