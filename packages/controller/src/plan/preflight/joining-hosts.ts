import type { HostName, PreflightCode, PreflightFinding, RecipeRequest } from '@rolecall/protocol';
import type { PlanDeps, Prepared } from '../index.ts';
import { departingHostOf, withMembers } from '../recipe/affected-hosts.ts';
import { realSiteName } from '../recipe/drill.ts';
import { measureLive } from './measure.ts';
import { measureStored } from './measure-hosts.ts';
import { preflight } from './preflight.ts';
import type { Subject } from './subject.ts';
import { subjectFrom } from './subject-from.ts';

/**
 * Findings that a joining host can cause on another host: conflicts, which are reported on the later of the two, and a
 * full server.
 */
const SHARED: readonly PreflightCode[] = [
  'not_apart',
  'address_twice',
  'name_twice',
  'machine_twice',
  'link_in_reserved_range',
  'server_full',
];
/** The recipe already checks that a joining host is enrolled and connected. */
const CHECKED_BY_RECIPE: readonly PreflightCode[] = ['not_enrolled', 'away'];
/** A drill's throwaway cluster does not have to survive the loss of a server. */
const IGNORED_IN_DRILLS: readonly PreflightCode[] = [...CHECKED_BY_RECIPE, 'not_apart', 'no_server'];

/** Returns the hosts that a recipe adds to its cluster, rebuilds, or uses for a drill. Empty for most recipes. */
export const joiningHostsOf = ({
  recipe,
  host,
  to,
  on = [],
}: Pick<RecipeRequest, 'recipe' | 'host' | 'to' | 'on'>): readonly HostName[] => {
  if (recipe === 'drill') return [...new Set(on)];
  const joining = to ?? (recipe === 'replace' ? host : null);
  return joining === null ? [] : [joining];
};

/**
 * Runs preflight on the hosts that a recipe adds, checking them against their future roles and the remaining members.
 * Queries those hosts and the hosts they connect with, and changes nothing.
 */
export async function preflightJoiningHosts(
  { services }: PlanDeps,
  { site, graph, evaluator }: Prepared,
  request: RecipeRequest,
): Promise<readonly PreflightFinding[]> {
  const joining = joiningHostsOf(request);
  if (joining.length === 0) return [];
  const leaving = departingHostOf(request);
  const members = (graph.hosts.get(request.use) ?? []).filter((host) => host !== leaving);
  const after = withMembers(site, request.use, members);
  const stored = await measureStored(services, { ...after, name: realSiteName(after.name) });
  const all = await subjectFrom(evaluator, after, stored);
  // A lost machine no longer uses its server's capacity, and its replacement may take over its address.
  const rest = request.recipe === 'replace' && leaving !== null ? withoutUnused(all, leaving) : all;
  const subject = { ...rest, about: { hosts: joining, use: request.use } };
  const findings = await findingsAbout({ ...subject, measured: await measureLive(services, subject) }, joining);
  return findings.filter(request.recipe === 'drill' ? appliesToDrill(joining) : isNotCheckedByRecipe);
}

const isNotCheckedByRecipe = ({ code }: PreflightFinding): boolean => !CHECKED_BY_RECIPE.includes(code);

/** A drill's cluster has no clients, so only connections from its own members matter. */
const appliesToDrill =
  (hosts: readonly HostName[]) =>
  ({ code, check, host }: PreflightFinding): boolean =>
    !IGNORED_IN_DRILLS.includes(code) && (check !== 'reach' || host === null || hosts.includes(host));

/** Returns the findings on these hosts, plus the findings that they cause elsewhere. */
async function findingsAbout(subject: Subject, hosts: readonly HostName[]): Promise<readonly PreflightFinding[]> {
  const before = new Set((await preflight(without(subject, hosts))).map((finding) => JSON.stringify(finding)));
  return (await preflight(subject)).filter((finding) => {
    if ((finding.host !== null && hosts.includes(finding.host)) || finding.check === 'reach') return true;
    return SHARED.includes(finding.code) && !before.has(JSON.stringify(finding));
  });
}

const withoutUnused = (subject: Subject, host: HostName): Subject =>
  subject.uses.some(({ hosts }) => hosts.includes(host)) ? subject : without(subject, [host]);

const without = ({ site, uses, ...rest }: Subject, hosts: readonly HostName[]): Subject => ({
  ...rest,
  site: {
    ...site,
    hosts: Object.fromEntries(Object.entries(site.hosts).filter(([name]) => !hosts.includes(name as HostName))),
  },
  uses: uses.map((use) => ({ ...use, hosts: use.hosts.filter((host) => !hosts.includes(host)) })),
});
