import type { PlanDeps, Prepared } from '../../plan/index.ts';
import type { Reach } from '../../query/reach.ts';
import { refuseUndecided } from '../../query/refuse-undecided.ts';
import { classifyHosts } from '../../query/select.ts';
import { hostsOfSite } from '../../store/hosts/host-roles.ts';

/**
 * Refuses a limit that cannot be decided for a host that the run could change, because the run would skip that host and
 * still succeed. Without a site, as for `patch`, every host counts.
 *
 * @throws ControllerError `undecided_hosts`
 */
export async function checkLimit(
  { services: { database, hub } }: PlanDeps,
  limit: string | null,
  reach: Reach | undefined,
  site?: Pick<Prepared['site'], 'name' | 'hosts'>,
): Promise<void> {
  if (limit === null) return;
  // `reach` is applied afterwards, so that a named host outside it is refused as not allowed instead of as nonexistent.
  const { unknown } = await classifyHosts(database, (host) => hub.isLinked(host), limit, undefined, site);
  const concerned = site && new Set([...Object.keys(site.hosts), ...hostsOfSite(database, site.name)]);
  refuseUndecided(
    limit,
    unknown.filter((host) => (concerned?.has(host) ?? true) && (reach?.has(host) ?? true)),
  );
}
