import type { HostName, Sha256 } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { filterAsync } from '../../async-arrays.ts';
import { matcherOf, pinHosts } from '../../plan/selection/enrolled-hosts.ts';
import { factsHashOf } from '../../store/facts/facts.ts';
import { listHosts } from '../../store/hosts/hosts.ts';
import { loadBundle, statefulUseOn } from './affected.ts';
import type { AutomaticDeps } from './deps.ts';
import type { AppliedSite, Candidate } from './versions.ts';

/** The automatic hosts that one version of a site is responsible for. */
export interface Hosts {
  /** When each of them last enrolled. */
  readonly automatic: ReadonlyMap<HostName, number>;
  /** Hosts that are about to be revoked. */
  readonly expiring: ReadonlySet<HostName>;
  /** Hosts that have failed too often to be tried again. */
  readonly givenUp: ReadonlySet<HostName>;
}

export interface Membership {
  /** The pinned hosts that are configured and not revoked. */
  readonly settled: readonly HostName[];
  /** The settled hosts that are not about to expire. */
  readonly staying: readonly HostName[];
  readonly joining: readonly HostName[];
}

/** Returns the hosts that `enrolled()` should stand for in the next version. */
export async function membershipOf(
  deps: AutomaticDeps,
  applied: AppliedSite,
  { version }: Candidate,
  { automatic, expiring, givenUp }: Hosts,
): Promise<Membership> {
  const { services } = deps.planning;
  const latest = await applied.latestLike(version);
  const pinned = new Set((await applied.partsOf(latest)).pinned);
  const current = await loadBundle(deps, latest);
  const listed = (await loadBundle(deps, await pinHosts(services, latest, []))).site.hosts;
  const matches = matcherOf((current.site.enrolled ?? []).filter((group) => group.automatic));
  // A host that took the name of an earlier one has none of its roles.
  const configured = new Set(
    applied.states
      .map(({ instance, at }) => ({ host: partsOfInstance(instance).host, at }))
      .filter(({ host, at }) => at >= (automatic.get(host) ?? 0))
      .map(({ host }) => host),
  );
  // A host could claim the name of a listed host.
  const selected = listHosts(services.database, [...automatic.keys()]).filter(
    (host) => !Object.hasOwn(listed, host.name) && matches({ ...host, revoked: false }),
  );
  const withRoles = new Set([...current.graph.hosts.values()].flat());
  const isNew = (host: HostName): boolean => !pinned.has(host) || (withRoles.has(host) && !configured.has(host));
  const isFree = (host: HostName): boolean => statefulUseOn(current, host) === undefined;
  const unsettled = new Set(
    selected.filter(({ name, revoked }) => (revoked || isNew(name)) && isFree(name)).map(({ name }) => name),
  );
  const leaving = new Set(selected.map(({ name }) => name).filter((host) => expiring.has(host) && isFree(host)));
  const settled = [...pinned].filter((host) => !unsettled.has(host));
  const joining = await filterAsync(
    selected
      .filter(({ name, revoked }) => !revoked && unsettled.has(name) && !givenUp.has(name))
      .map(({ name }) => name),
    async (host) => services.hub.isLinked(host) && (await factsHashOf(services.database, host)) !== undefined,
  );
  const staying = settled.filter((host) => !leaving.has(host));
  return { settled, staying, joining: await withoutStateful(deps, version.bundle, staying, joining) };
}

/** Omits the hosts that would become members of a stateful use. */
async function withoutStateful(
  deps: AutomaticDeps,
  bundle: Sha256,
  staying: readonly HostName[],
  joining: readonly HostName[],
): Promise<readonly HostName[]> {
  if (joining.length === 0) return joining;
  const loaded = await loadBundle(deps, await pinHosts(deps.planning.services, bundle, [...staying, ...joining]));
  return joining.filter((host) => {
    const use = statefulUseOn(loaded, host);
    if (use === undefined) return true;
    const why = `${host} was not added, because ${use} has state. Apply the site to add it`;
    deps.report({ event: 'automatic-blocked', site: loaded.site.name, why });
    return false;
  });
}
