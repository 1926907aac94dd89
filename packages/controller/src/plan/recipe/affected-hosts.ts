import type { HostName, RecipeRequest, SiteDocument, Source } from '@rolecall/protocol';

/** The hosts affected by a recipe. */
export interface AffectedHosts {
  /** All hosts that are members before or after the recipe, sorted by name. */
  readonly everybody: readonly HostName[];
  /** The members after the recipe has finished. */
  readonly afterwards: readonly HostName[];
}

type RecipeTarget = Pick<RecipeRequest, 'recipe' | 'host' | 'to' | 'on'>;

/** Returns the member that leaves the cluster, or null if none does (e.g. a member rebuilt on the same host). */
export const departingHostOf = ({ recipe, host, to }: RecipeTarget): HostName | null =>
  recipe === 'decommission' || to !== null ? host : null;

/**
 * Returns the hosts affected by a recipe. `listed` are the hosts in the site, and `applied` are the current members on
 * which the role was applied. Both are needed: an edited site omits the departing member, and an unedited site omits
 * the joining one.
 */
export function affectedHostsOf(
  listed: readonly HostName[],
  applied: readonly HostName[],
  request: RecipeTarget,
): AffectedHosts {
  if (request.recipe === 'drill') {
    const throwaway = [...new Set(request.on)].sort();
    return { everybody: throwaway, afterwards: throwaway };
  }
  if (request.host === null) {
    // A backup covers all current members, even one that the site does not list yet.
    const all = request.recipe === 'backup' ? [...new Set([...listed, ...applied])].sort() : listed;
    return { everybody: all, afterwards: all };
  }
  const named = [request.host, ...(request.to === null ? [] : [request.to])];
  const everybody = [...new Set([...listed, ...applied, ...named])].sort();
  const leaving = departingHostOf(request);
  return { everybody, afterwards: everybody.filter((host) => host !== leaving) };
}

/** Returns the source location at which the site declares a use. */
export const sourceOf = (site: SiteDocument, use: string): Source =>
  site.uses.find((document) => document.use === use)?.source ?? site.source;

/**
 * Returns a copy of the site with `hosts` as the members of `use`. Hosts that the site does not list rely on their
 * enrollment data.
 */
export function withMembers(site: SiteDocument, use: string, hosts: readonly HostName[]): SiteDocument {
  const source = sourceOf(site, use);
  const added = hosts.filter((host) => site.hosts[host] === undefined);
  return {
    ...site,
    hosts: { ...site.hosts, ...Object.fromEntries(added.map((host) => [host, { labels: {}, source }])) },
    uses: site.uses.map((document) =>
      document.use === use ? { ...document, select: { by: 'name', hosts: [...hosts] } } : document,
    ),
  };
}
