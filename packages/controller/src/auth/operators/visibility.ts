import type { RunId, SiteRow } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Reach } from '../../query/reach.ts';
import { appliedOf } from '../../store/applied/applied.ts';
import type { Database } from '../../store/core/database.ts';
import { createdOf, findRun, hostsOfRun } from '../../store/runs/runs.ts';

/** An operator whose view is limited to some hosts. */
export interface Limited {
  readonly database: Database;
  readonly operator: string;
  readonly reach: Reach;
}

/** Maximum number of runs whose hosts are cached. Runs with the same hosts share one list. */
const MAX_CACHED_RUNS = 2_000;

/** Cache of the hosts of finished runs, per database. */
const caches = new WeakMap<
  Database,
  { readonly runs: Map<RunId, readonly string[]>; readonly lists: Map<string, readonly string[]> }
>();

/**
 * Returns whether an operator may see a run. This requires access to all of its hosts, because one host's catalog can
 * reveal another's data. Until the hosts are known, a run is visible to its operator, and an apply is also visible to
 * anyone who may see its plan.
 */
export async function seesRun(by: Limited, run: RunId): Promise<boolean> {
  const hosts = await hostsOf(by.database, run);
  if (hosts.length > 0) return hosts.every((host) => by.reach.has(host));
  if ((await findRun(by.database, run))?.operator === by.operator) return true;
  const plan = (await createdOf(by.database, run))?.plan;
  return plan != null && (await seesRun(by, plan));
}

/** Returns the hosts on which any part of a site is applied. */
export const hostsOfSite = async (database: Database, site: string): Promise<readonly string[]> =>
  [...(await appliedOf(database, site)).keys()].map((instance) => partsOfInstance(instance).host);

/**
 * Filters a site's row down to the runs that the operator may see, or returns undefined if there are none. Drift is
 * included only if the operator may see all of the site's hosts.
 */
export async function siteSeenBy(
  by: Limited,
  { site, planned, applied, failed, drift }: SiteRow,
): Promise<SiteRow | undefined> {
  const [plan, apply, failure] = await Promise.all(
    [planned, applied, failed ?? null].map(async (run) => (run !== null && (await seesRun(by, run.run)) ? run : null)),
  );
  if (!plan && !apply && !failure) return undefined;
  const seesAllHosts = (await hostsOfSite(by.database, site)).every((host) => by.reach.has(host));
  return {
    site,
    planned: plan ?? null,
    applied: apply ?? null,
    ...(failure && { failed: failure }),
    drift: seesAllHosts ? drift : null,
  };
}

/** @throws ControllerError `not_allowed` if the operator may not see the run. A missing run is left to the caller. */
export async function checkRun(by: Limited, run: RunId): Promise<void> {
  if ((await findRun(by.database, run)) === undefined || (await seesRun(by, run))) return;
  by.reach.check(await hostsOf(by.database, run));
  throw new ControllerError('not_allowed', `${by.operator} cannot view run ${run} until its hosts are known`);
}

async function hostsOf(database: Database, run: RunId): Promise<readonly string[]> {
  const cache = caches.get(database) ?? { runs: new Map(), lists: new Map() };
  caches.set(database, cache);
  const cached = cache.runs.get(run);
  if (cached !== undefined) return cached;
  const isOpen = (await findRun(database, run))?.finished == null;
  const hosts = await hostsOfRun(database, run);
  if (isOpen) return hosts;
  if (cache.runs.size >= MAX_CACHED_RUNS) for (const map of [cache.runs, cache.lists]) map.clear();
  const key = hosts.join(' ');
  const shared = cache.lists.get(key) ?? hosts;
  cache.lists.set(key, shared);
  cache.runs.set(run, shared);
  return shared;
}
