import type { PreflightCheck, PreflightFinding } from '@rolecall/protocol';
import { type Part, tagFilterFor, unselectedSecrets } from '../selection/tag-filter.ts';
import { withKnownSecrets } from './in-scope.ts';
import { preflight } from './preflight.ts';
import type { Subject } from './subject.ts';

/** Checks that compare a use with other uses, which therefore need to see the unselected ones too. */
const BETWEEN_USES: ReadonlySet<PreflightCheck> = new Set(['apart', 'ports', 'reach']);

/** Runs the checks for the uses that `--tags` and `--skip-tags` select, and for the hosts and secrets of those uses. */
export async function preflightSelection(subject: Subject, part: Part): Promise<readonly PreflightFinding[]> {
  const isChosen = tagFilterFor(subject.site, part);
  const uses = subject.uses.filter(({ use }) => isChosen(use));
  if (uses.length === subject.uses.length) return preflight(subject);
  const unused = unselectedSecrets(subject.site, part);
  const site = withKnownSecrets(subject.site, { knowsSecret: (name) => !unused.has(name) });
  const hosts = new Set(uses.flatMap((placed) => placed.hosts));
  const own = (await preflight({ ...subject, site, uses })).filter(({ check }) => !BETWEEN_USES.has(check));
  const whole = await preflight(subject);
  const shared = whole.filter(({ check }) => BETWEEN_USES.has(check));
  return [...own, ...shared, ...combinedShortages(whole, own)]
    .filter(({ use, host }) => (use === null ? host === null || hosts.has(host) : isChosen(use)))
    .toSorted((a, b) => Number(a.severity === 'warning') - Number(b.severity === 'warning'));
}

/** Warns about hosts that are too small only together with unselected uses, which may not be installed. */
function combinedShortages(
  whole: readonly PreflightFinding[],
  own: readonly PreflightFinding[],
): readonly PreflightFinding[] {
  const keyOf = ({ code, host, what }: PreflightFinding): string => `${code} ${host} ${what}`;
  const reported = new Set(own.map(keyOf));
  return whole
    .filter((finding) => ['memory_short', 'disk_short'].includes(finding.code) && !reported.has(keyOf(finding)))
    .map((finding) => ({ ...finding, severity: 'warning' }));
}
