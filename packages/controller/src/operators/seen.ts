import type { RunId, SiteRow } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { ControllerError } from '../error.ts';
import type { Reach } from '../query/reach.ts';
import { appliedOf } from '../store/applied.ts';
import type { Database } from '../store/database.ts';
import { createdOf, findRun, hostsOfRun } from '../store/runs.ts';

/** Who looks, and the hosts to which that is limited. */
export interface Limited {
  readonly database: Database;
  readonly operator: string;
  readonly reach: Reach;
}

/** Runs whose hosts are remembered. Most runs have the same hosts as others, whose list they share. */
const MOST_RUNS = 2_000;

/** Hosts of runs that are over, by store. */
const remembered = new WeakMap<
  Database,
  { readonly runs: Map<RunId, readonly string[]>; readonly lists: Map<string, readonly string[]> }
>();

/**
 * Whether an operator may see a run. That needs all its hosts, because one host's catalog can reveal another's data.
 * Until the hosts are known, a run is visible to its operator, and an apply also to those who may see its plan.
 */
export function seesRun(by: Limited, run: RunId): boolean {
  const hosts = hostsOf(by.database, run);
  if (hosts.length > 0) return hosts.every((host) => by.reach.has(host));
  if (findRun(by.database, run)?.operator === by.operator) return true;
  const plan = createdOf(by.database, run)?.plan;
  return plan != null && seesRun(by, plan);
}

/** Every host on which something of a site is applied. */
export const hostsOfSite = (database: Database, site: string): readonly string[] =>
  [...appliedOf(database, site).keys()].map((instance) => partsOfInstance(instance).host);

/** A site with those of its runs that somebody may see; nothing where there is none. Its drift is for those who may see all of its hosts. */
export function siteSeenBy(by: Limited, { site, planned, applied, drift }: SiteRow): SiteRow | undefined {
  const [plan, apply] = [planned, applied].map((run) => (run !== null && seesRun(by, run.run) ? run : null));
  if (!plan && !apply) return undefined;
  const isWhole = hostsOfSite(by.database, site).every((host) => by.reach.has(host));
  return { site, planned: plan ?? null, applied: apply ?? null, drift: isWhole ? drift : null };
}

/** @throws ControllerError `not_allowed` for a run that somebody may not see; one that does not exist is for others to refuse */
export function checkRun(by: Limited, run: RunId): void {
  if (findRun(by.database, run) === undefined || seesRun(by, run)) return;
  by.reach.check(hostsOf(by.database, run));
  throw new ControllerError('not_allowed', `${by.operator} may not see run ${run} before its hosts are known`);
}

function hostsOf(database: Database, run: RunId): readonly string[] {
  const known = remembered.get(database) ?? { runs: new Map(), lists: new Map() };
  remembered.set(database, known);
  const before = known.runs.get(run);
  if (before !== undefined) return before;
  const hosts = hostsOfRun(database, run);
  if (findRun(database, run)?.finished == null) return hosts;
  if (known.runs.size >= MOST_RUNS) for (const map of [known.runs, known.lists]) map.clear();
  const key = hosts.join(' ');
  const shared = known.lists.get(key) ?? hosts;
  known.lists.set(key, shared);
  known.runs.set(run, shared);
  return shared;
}
