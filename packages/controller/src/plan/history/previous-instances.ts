import { ALL_AT_ONCE, type HostName, type InstanceId, type RunEventOf, type SiteDocument } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import type { Services } from '../../contract/services.ts';
import { appliedEdges } from '../../store/applied/applied.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { unappliedInstances } from '../../store/instances/instance-owners.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { storeCatalog } from '../catalog/catalog.ts';
import { barrierId } from '../graph/graph.ts';
import { mapWithConcurrency } from '../map-with-concurrency.ts';
import type { PreparedInstance } from '../prepared.ts';
import { presentName } from './moved-names.ts';

/** How a site's previously applied instances relate to its current declarations. */
export interface PreviousInstances {
  readonly gone: readonly PreparedInstance[];
  readonly notes: readonly RunEventOf<'noted'>[];
  /** Former names of declared instances, keyed by their current names. */
  readonly names: ReadonlyMap<InstanceId, readonly InstanceId[]>;
}

type Edges = Awaited<ReturnType<typeof appliedEdges>>;
type Edge = readonly [InstanceId, readonly InstanceId[]];
type Users = ReadonlyMap<InstanceId, readonly InstanceId[]>;

/**
 * Finds instances that were applied or started but are no longer declared. Each is removed after the instances that
 * depended on it.
 */
export async function formerInstances(
  services: Services,
  site: SiteDocument,
  isDeclared: (instance: InstanceId) => boolean,
): Promise<PreviousInstances> {
  const edges: Edges = new Map([
    ...(await unfinishedInstances(services, site)),
    ...(await appliedEdges(services.database, site.name)),
  ]);
  const users = invertEdges(edges);
  const names = new Map<InstanceId, InstanceId[]>();
  const removed: InstanceId[] = [];
  const notes: RunEventOf<'noted'>[] = [];
  for (const instance of edges.keys()) {
    if (isDeclared(instance)) continue;
    const present = presentName(site, instance);
    if (isDeclared(present)) names.set(present, [...(names.get(present) ?? []), instance]);
    else if (isManaged(services, instance)) removed.push(instance);
    else
      notes.push({
        event: 'noted',
        about: instance,
        note: 'no longer declared, but left in place because its host was revoked',
      });
  }
  const gone = await mapWithConcurrency(removed, (instance) => goneInstance(services, site, instance, users));
  return { gone, notes, names };
}

/**
 * Returns instances that were started but never finished. Those started by a recipe are left for that recipe to
 * continue, as long as their use exists.
 */
async function unfinishedInstances({ database }: Services, { name, uses }: SiteDocument): Promise<readonly Edge[]> {
  return flatMapAsync(await unappliedInstances(database, name), async ({ instance, run }) => {
    const { use } = partsOfInstance(instance);
    const isOfRecipe = (await createdOf(database, run))?.intent.is === 'recipe';
    return isOfRecipe && uses.some((candidate) => candidate.use === use) ? [] : [[instance, []] satisfies Edge];
  });
}

function isManaged({ database }: Services, instance: InstanceId): boolean {
  const host = findHost(database, partsOfInstance(instance).host);
  return host !== undefined && !host.revoked;
}

/** Prepares the removal of an instance. Its empty catalog makes all of its resources leftovers. */
async function goneInstance(
  services: Services,
  site: SiteDocument,
  instance: InstanceId,
  users: Users,
): Promise<PreparedInstance> {
  const { use, host } = partsOfInstance(instance);
  const role = site.roles.find(({ name }) => name === site.uses.find((candidate) => candidate.use === use)?.role);
  return {
    instance,
    host: host as HostName,
    after: dependentsOf(instance, users),
    ...(await storeCatalog(services, { host, instance }, [])),
    outcome: null,
    why: null,
    // Update the remaining members first, so that the cluster is reconfigured before a member leaves.
    position: LAST,
    maxUnavailable: role?.cluster.maxUnavailable ?? ALL_AT_ONCE,
    together: false,
    formed: false,
    parts: [],
    context: null,
    frozen: null,
    gone: true,
    formerly: [],
    becomes: null,
    locks: [],
    job: null,
  };
}

const LAST = 1_000_000;

/** Inverts the dependency edges, mapping each node to its dependents. */
function invertEdges(edges: Edges): Users {
  const users = new Map<InstanceId, InstanceId[]>();
  for (const [user, after] of edges) {
    for (const used of after) {
      const known = users.get(used);
      if (known === undefined) users.set(used, [user]);
      else known.push(user);
    }
  }
  return users;
}

function dependentsOf(instance: InstanceId, users: Users): readonly InstanceId[] {
  const viaBarrier = users.get(barrierId(partsOfInstance(instance).use)) ?? [];
  return [...new Set([...(users.get(instance) ?? []), ...viaBarrier])].filter((user) => user !== instance);
}
