import type { HostName, RunEventOf, SiteDocument } from '@rolecall/protocol';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import type { Services } from '../../contract/services.ts';
import { reachOfVersion, withinOf } from '../../plan/history/site-version.ts';
import { isAllUses, type Prepared } from '../../plan/index.ts';
import { appliedOf } from '../../store/applied/applied.ts';
import { departedMembers, forgetDepartedMember } from '../../store/applied/departed-members.ts';
import { recordSiteMode } from '../../store/applied/site-modes.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { type SiteHost, setSiteHosts, siteHostsOf } from '../../store/hosts/host-roles.ts';
import type { RunState } from '../state/state.ts';
import { controllerBackupChanges } from './controller-backup.ts';

type Loaded = Pick<Prepared, 'site' | 'graph'>;
type Run = Pick<RunState, 'created' | 'instances'>;

/**
 * Records the parts of an applied site that queries and certificate renewal need: its mode, and its hosts' labels and
 * roles. A run updates only the hosts that it covers.
 */
export async function siteChanges(
  services: Pick<Services, 'database' | 'selectHosts'>,
  run: Run,
  { restoredHosts, ...loaded }: Loaded & Pick<Prepared, 'restoredHosts'>,
): Promise<readonly StoreWrite[]> {
  const { database } = services;
  const { site } = loaded;
  const covers = run.created === null ? undefined : await hostsCovered(services, run, run.created, site);
  const before = siteHostsOf(database, site.name);
  const declared = restoredHosts ?? declaredHosts(loaded);
  const updated =
    run.created && !isAllUses(run.created) ? await withOtherUses(database, run, site, declared, before) : declared;
  const kept = before.filter(({ host }) => covers?.(host) === false);
  const mode = site.wants?.mode;
  // The mode belongs to the whole site, so a limited operator sets it only if no other host depends on it.
  const setsMode =
    mode !== undefined && (kept.length === 0 || run.created === null || withinOf(run.created) === undefined);
  return [
    setSiteHosts(site.name, [...kept, ...updated.filter(({ host }) => covers?.(host) ?? true)]),
    ...(setsMode ? [recordSiteMode(site.name, mode)] : []),
    ...(await returningMemberChanges(database, site, covers)),
    ...(await controllerBackupChanges(database, run.created, site)),
  ];
}

/** Records that the hosts on which a recipe has installed or removed its use have gained or lost that role. */
export async function recipeRoleChanges(
  database: Database,
  { created, instances }: Run,
  site: SiteDocument,
): Promise<readonly StoreWrite[]> {
  if (created?.intent.is !== 'recipe' || created.intent.recipe === 'drill') return [];
  const members = instances.values().filter(({ job }) => job === null);
  if (members.length === 0) return [];
  const usesOn = Map.groupBy(
    [...(await appliedOf(database, site.name)).keys()].map(partsOfInstance),
    ({ host }) => host,
  );
  const hosts = new Map(siteHostsOf(database, site.name).map((entry) => [entry.host, entry]));
  for (const { host, use, outcome } of members) {
    const uses = (usesOn.get(host) ?? []).map((parts) => parts.use);
    const { labels = site.hosts[host]?.labels ?? {}, roles = [] } = hosts.get(host) ?? {};
    if (outcome !== 'removed' && !uses.includes(use)) continue;
    hosts.set(host, {
      host,
      labels,
      roles: [...(outcome === 'removed' ? [] : roles), ...rolesOfUses(uses, site.uses, roles)],
    });
  }
  return [setSiteHosts(site.name, [...hosts.values()])];
}

export function declaredHosts({ site, graph }: Loaded): readonly SiteHost[] {
  const roles = new Map<string, string[]>(Object.keys(site.hosts).map((host) => [host, []]));
  for (const { use, role } of site.uses) {
    for (const host of graph.hosts.get(use) ?? []) roles.get(host)?.push(use, role);
  }
  return Object.entries(site.hosts).map(([host, { labels }]) => ({
    host: host as HostName,
    labels,
    roles: roles.get(host) ?? [],
  }));
}

/** Returns a predicate for the hosts that a run covers, or undefined if it covers the whole site. */
async function hostsCovered(
  { database, selectHosts }: Pick<Services, 'database' | 'selectHosts'>,
  { instances }: Run,
  created: RunEventOf<'created'>,
  site: SiteDocument,
): Promise<((host: HostName) => boolean) | undefined> {
  const { limit } = created;
  const reach = reachOfVersion(database, created);
  if (limit === null && reach === undefined) return undefined;
  const selected = limit === null ? undefined : new Set(await selectHosts(limit, site));
  return (host) => instances.onHost(host).length > 0 || ((selected?.has(host) ?? true) && (reach?.has(host) ?? true));
}

/** In a run with tags, hosts keep the roles of applied uses that the run does not touch. */
async function withOtherUses(
  database: Database,
  { instances }: Run,
  site: SiteDocument,
  declared: readonly SiteHost[],
  before: readonly SiteHost[],
): Promise<readonly SiteHost[]> {
  const replaced = new Set(instances.values().flatMap(({ instance, formerly }) => [instance, ...formerly]));
  const untouched = [...(await appliedOf(database, site.name)).keys()].filter((instance) => !replaced.has(instance));
  const usesOn = Map.groupBy(untouched.map(partsOfInstance), ({ host }) => host);
  const hosts = new Map(declared.map((entry) => [entry.host, entry]));
  for (const { host, labels, roles } of before) {
    const uses = (usesOn.get(host) ?? []).map(({ use }) => use);
    const now = hosts.get(host) ?? { host, labels, roles: [] };
    if (uses.length > 0) hosts.set(host, { ...now, roles: [...now.roles, ...rolesOfUses(uses, site.uses, roles)] });
  }
  return [...hosts.values()];
}

/**
 * Returns the names of these uses and their roles. For a use that is no longer declared, the role comes from `stored`.
 */
export function rolesOfUses(
  uses: readonly string[],
  documents: SiteDocument['uses'],
  stored: readonly string[],
): readonly string[] {
  const unexplained = stored.filter((name) => !documents.some(({ use, role }) => use === name || role === name));
  return uses.flatMap((name) => [name, documents.findLast(({ use }) => use === name)?.role ?? unexplained].flat());
}

/** A host that a recipe removed may rejoin once the site no longer lists it and its instance is gone. */
async function returningMemberChanges(
  database: Database,
  { name, uses }: SiteDocument,
  covers: ((host: HostName) => boolean) | undefined,
): Promise<readonly StoreWrite[]> {
  const applied = await appliedOf(database, name);
  return flatMapAsync(uses, async ({ use }) =>
    (await departedMembers(database, name, use))
      .filter(({ host }) => !applied.has(instanceId(use, host)) && (covers?.(host) ?? true))
      .map(({ host }) => forgetDepartedMember(name, use, host)),
  );
}
