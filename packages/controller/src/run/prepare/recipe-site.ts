import type { Input, Output } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import { filterAsync } from '../../async-arrays.ts';
import { listReasons } from '../../plan/downtime-refusal.ts';
import { neededFor } from '../../plan/graph/references.ts';
import { type SourceApply, scopeOf } from '../../plan/history/site-version.ts';
import { checkSite, isOfDrill, type PlanDeps } from '../../plan/index.ts';
import { hasApplied } from '../../store/applied/applied.ts';
import {
  type AppliedState,
  appliedState,
  appliedStates,
  newestFirst,
  sitesOnHosts,
} from '../../store/applied/applied-state.ts';
import { departedMembers } from '../../store/applied/departed-members.ts';
import type { Database } from '../../store/core/database.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { refuseMixedMembers, refuseMixedRunbook } from '../versions/mixed-versions.ts';

type Request = Input<'site.applied'>;

const hint = 'specify the site file: --site site.ts';

/**
 * Returns the bundle for a recipe without `--site`: the version that was applied last to a member of the use. Another
 * operator's version is skipped if the recipe would run it on hosts outside that operator's scope.
 * @throws ControllerError `no_site`, `ambiguous` if several sites have the use, `out_of_scope`, `mixed_versions`
 */
export async function appliedSiteForRecipe(
  planning: PlanDeps,
  request: Request,
  caller: string,
): Promise<Output<'site.applied'>> {
  const { database } = planning.services;
  const site = await siteOf(database, request);
  const states = await appliedStates(database, site);
  const members = states.filter(({ instance }) => partsOfInstance(instance).use === request.use);
  let refusal: ControllerError | undefined;
  for (const source of candidates(planning, members, request)) {
    const version = source.sourceRun === null ? undefined : await createdOf(database, source.sourceRun);
    if (version === undefined) continue;
    const outside = version.operator === caller ? [] : await hostsOutside(planning, version, states, request);
    if (outside.length === 0) {
      await refuseMixed(planning, { ...source, bundle: version.bundle }, members, request);
      return { site, bundle: version.bundle };
    }
    const message = `${request.use} was last applied by ${version.operator}, whose code may not run on ${listReasons(outside)}`;
    refusal ??= new ControllerError('out_of_scope', message, { hint });
  }
  throw refusal ?? new ControllerError('no_site', `the applied version of ${request.use} is not known`, { hint });
}

/**
 * Returns one member for each apply, the preferred one first. Backups must continue while a new version is tried on some
 * members, so they use the oldest version that a connected member has.
 */
function candidates({ services: { hub } }: PlanDeps, members: readonly AppliedState[], { recipe }: Request) {
  const rank = ({ instance, version }: AppliedState): number =>
    (recipe === 'backup' && hub.isLinked(partsOfInstance(instance).host) && version) || Number.MAX_SAFE_INTEGER;
  const sorted = newestFirst(members).toSorted((a, b) => rank(a) - rank(b));
  return [...Map.groupBy(sorted, ({ sourceRun }) => sourceRun).values()].flatMap((alike) => alike.slice(0, 1));
}

/** An upgrade is meant to give every member the version, and a drill runs on other hosts. */
async function refuseMixed(
  planning: PlanDeps,
  source: AppliedState & Pick<SourceApply, 'bundle'>,
  members: readonly AppliedState[],
  { recipe, use, host }: Request,
): Promise<void> {
  const { database } = planning.services;
  if (recipe === undefined || ['backup', 'upgrade', 'drill'].includes(recipe)) return;
  if (recipe === 'runbook') {
    const { graph } = await checkSite(planning, planning.evaluatorOf(source.bundle));
    // A host that is down misses every apply, and runbooks must work during an outage.
    const hosts = (graph.hosts.get(use) ?? []).filter((name) => planning.services.hub.isLinked(name));
    return refuseMixedRunbook(database, source, use, hosts);
  }
  // The member that is to be replaced may have missed the last apply.
  const leaving = [host, ...(await departedMembers(database, source.site, use)).map((member) => member.host)];
  const staying = members.filter(({ instance }) => !leaving.includes(partsOfInstance(instance).host));
  return refuseMixedMembers(database, source, staying);
}

async function siteOf(database: Database, { use, host }: Request): Promise<string> {
  const sites = await filterAsync(
    await sitesOnHosts(database),
    async (site) => !isOfDrill(site) && (await hasApplied(database, site, use)),
  );
  const exact = await filterAsync(
    sites,
    async (site) => host !== null && (await appliedState(database, site, instanceId(use, host))),
  );
  const [site, ...others] = exact.length > 0 ? exact : sites;
  if (site === undefined)
    throw new ControllerError('no_site', `no site that uses ${use} has been applied yet`, { hint });
  if (others.length === 0) return site;
  throw new ControllerError('ambiguous', `${use} exists in more than one site: ${[site, ...others].join(', ')}`, {
    hint,
  });
}

/** A recipe runs code on its use's members, on the members of the uses it depends on, and on the hosts that it adds. */
async function hostsOutside(
  planning: PlanDeps,
  version: SourceApply,
  states: readonly AppliedState[],
  { use, host, joining = [] }: Request,
): Promise<readonly string[]> {
  const { database } = planning.services;
  const inScope = scopeOf(database, version);
  if (inScope === undefined) return [];
  const { site, graph } = await checkSite(planning, planning.evaluatorOf(version.bundle));
  const applied = states.map((state) => ({ ...partsOfInstance(state.instance), bundle: state.bundle }));
  const involved = new Set([
    ...[...neededFor(site, use)].flatMap((needed) => graph.hosts.get(needed) ?? []),
    ...applied.filter((member) => member.use === use).map((member) => member.host),
    ...(host === null ? [] : [host]),
    ...joining,
  ]);
  const hasBundle = new Set(applied.filter(({ bundle }) => bundle === version.bundle).map((member) => member.host));
  return [...involved].filter((name) => !inScope(name) && !hasBundle.has(name) && !findHost(database, name)?.revoked);
}
