import type { HostName, InstanceId, RunId } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { findAsync } from '../../async-arrays.ts';
import { isOfDrill } from '../../plan/recipe/drill.ts';
import { type AppliedState, appliedState, appliedStates, sitesOnHosts } from '../../store/applied/applied-state.ts';
import type { Database } from '../../store/core/database.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { type PartialWrite, partialWrites } from '../../store/instances/partial-writes.ts';
import { findRun } from '../../store/runs/runs.ts';

/** The state that an instance is expected to have on its host. */
export interface Target {
  readonly site: string;
  readonly instance: InstanceId;
  readonly host: HostName;
  /** Undefined if no apply has succeeded yet. */
  readonly applied: AppliedState | undefined;
  readonly writes: readonly PartialWrite[];
}

/** Returns the sites that are checked for drift. A drill's copy of a cluster is temporary, so it is skipped. */
export const checkedSites = async (database: Database): Promise<readonly string[]> =>
  (await sitesOnHosts(database)).filter((site) => !isOfDrill(site));

/** Returns the instances of a site, or of one of its hosts. Revoked and removed hosts are no longer managed. */
export async function targetsOf(database: Database, site: string, only?: HostName): Promise<readonly Target[]> {
  // Read the writes first. If an apply finishes in between, its instance looks unsettled rather than drifted.
  const writes = Map.groupBy(await partialWrites(database, site), ({ instance }) => instance);
  const applied = new Map((await appliedStates(database, site, only)).map((state) => [state.instance, state]));
  return [...new Set([...applied.keys(), ...writes.keys()])].sort().flatMap((instance) => {
    const { host } = partsOfInstance(instance);
    if ((only !== undefined && host !== only) || findHost(database, host)?.revoked !== false) return [];
    return [{ site, instance, host, applied: applied.get(instance), writes: writes.get(instance) ?? [] }];
  });
}

export const targetOf = async (database: Database, site: string, instance: InstanceId): Promise<Target> => ({
  site,
  instance,
  host: partsOfInstance(instance).host,
  writes: await partialWrites(database, site, instance),
  applied: await appliedState(database, site, instance),
});

/** Returns the unfinished run that is changing the instance, if any. */
export const changingRun = async (database: Database, { writes }: Target): Promise<RunId | undefined> =>
  findAsync(
    [...new Set(writes.map(({ run }) => run))],
    async (run) => (await findRun(database, run))?.finished === null,
  );

export const MISMATCH =
  "the agent's records do not match the controller's, as after restoring a snapshot of the host or a backup of the controller";

/** Returns why the instance's expected state is ambiguous, regardless of what a check finds. Undefined if it is not. */
export async function whyUnsettled(database: Database, target: Target): Promise<string | undefined> {
  const running = await changingRun(database, target);
  if (running !== undefined) return `run ${running} is changing it`;
  if (target.applied?.mismatch === 1) return `${MISMATCH}; apply the site to this host again`;
  const runs = target.writes.filter(({ catalog }) => catalog !== target.applied?.catalog).map(({ run }) => run);
  const last = runs.sort().at(-1);
  return last && `run ${last} did not complete here; run it again, or roll it back`;
}
