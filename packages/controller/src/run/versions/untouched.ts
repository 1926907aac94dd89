import type { InstanceId, UseName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { filterAsync } from '../../async-arrays.ts';
import type { PlanDeps } from '../../plan/index.ts';
import { isStateful } from '../../plan/selection/stateful.ts';
import { appliedOf, forgetApplied, noteApplied, replaceCatalog, sitesWith } from '../../store/applied/applied.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import {
  changesAfter,
  type Deployment,
  deploymentsBefore,
  findDeployment,
  type InstanceBefore,
  instancesBefore,
  saveInstancesBefore,
} from '../../store/versions/deployments.ts';
import { instanceVersions, onLiveHosts, setInstanceVersion } from '../../store/versions/instance-versions.ts';
import type { RunState } from '../state/state.ts';

/**
 * Returns the instances that got another version in a run although nothing changed on their hosts, such as runbooks. When
 * the run is taken back, only their record has to return to what it was.
 */
export async function untouchedInstances(
  database: Database,
  { created, instances }: RunState,
  uses?: readonly UseName[],
): Promise<readonly InstanceBefore[]> {
  const undone = await findDeployment(database, created?.run);
  if (undone === undefined) return [];
  const current = new Map((await instanceVersions(database, undone.site)).map((row) => [row.instance, row]));
  const [later, catalogs] = await Promise.all([changesAfter(database, undone), appliedOf(database, undone.site)]);
  const earlier = await Promise.all(
    (await deploymentsBefore(database, undone.run)).map((run) => findDeployment(database, run)),
  );
  const returns = ({ instance, deployment }: InstanceBefore): boolean => {
    const [node, now] = [instances.get(instance), current.get(instance)];
    if (node?.wrote || uses?.includes(partsOfInstance(instance).use) === false) return false;
    if (now?.version === earlier.find((other) => other?.run === deployment)?.version) return false;
    // A renamed instance has no record under its new name to return to.
    if (deployment === null && (node?.formerly.length ?? 0) > 0) return false;
    if (undone.undoes !== null) return later.size === 0;
    if (now === undefined) return node?.outcome === 'removed' && !later.has(instance);
    if (now.term < undone.term) return false;
    const wasUpToDate = node === undefined || node.outcome === 'ok';
    return (
      later.size === 0 ||
      (wasUpToDate && now.version === undone.version && (deployment !== null || !later.has(instance)))
    );
  };
  // A later change with the same version, such as a rotated password, stays.
  return onLiveHosts(database, [...(await instancesBefore(database, undone.run)).values()])
    .filter(returns)
    .map((before) =>
      later.has(before.instance) ? { ...before, catalog: catalogs.get(before.instance) ?? null } : before,
    );
}

/** Omits instances that have state or now belong to another site, because only an apply may add or drop their records. */
export async function withoutMembershipChanges(
  { services: { database }, evaluatorOf }: PlanDeps,
  site: string,
  untouched: readonly InstanceBefore[],
): Promise<readonly InstanceBefore[]> {
  const bundles = new Map((await instanceVersions(database, site)).map(({ instance, bundle }) => [instance, bundle]));
  return filterAsync(untouched, async ({ instance, deployment }) => {
    if (deployment !== null && bundles.has(instance)) return true;
    if ((await sitesWith(database, instance)).some((other) => other !== site)) return false;
    const bundle = bundles.get(instance) ?? (await findDeployment(database, deployment))?.bundle;
    return (
      bundle !== undefined &&
      !isStateful(await evaluatorOf(bundle).ask({ call: 'site' }), partsOfInstance(instance).use)
    );
  });
}

type Restorer = Pick<Deployment, 'site' | 'run'>;

/** Returns the writes with which a run gives instances their earlier version. */
export async function restoreVersions(
  database: Database,
  { site, run }: Restorer,
  untouched: readonly InstanceBefore[],
): Promise<readonly StoreWrite[]> {
  const deployments = new Map((await instanceVersions(database, site)).map((row) => [row.instance, row.deployment]));
  const catalogs = await appliedOf(database, site);
  const now = (instance: InstanceId) => ({
    instance,
    deployment: deployments.get(instance) ?? null,
    catalog: catalogs.get(instance) ?? null,
  });
  return [
    saveInstancesBefore(
      run,
      untouched.map(({ instance }) => now(instance)),
    ),
    ...untouched.map(({ instance, deployment }) => setInstanceVersion({ site, instance }, deployment)),
  ];
}

/** Returns the writes with which a run gives instances their earlier catalog, so that drift is measured against it. */
export async function restoreCatalogs(
  database: Database,
  { site, run }: Restorer,
  untouched: readonly InstanceBefore[],
): Promise<readonly StoreWrite[]> {
  const catalogs = await appliedOf(database, site);
  return untouched.flatMap(({ instance, catalog }): readonly StoreWrite[] => {
    if (catalog === null) return [forgetApplied(site, instance)];
    if (!catalogs.has(instance)) return [noteApplied({ site, instance, catalog, run, after: [] })];
    return catalogs.get(instance) === catalog ? [] : [replaceCatalog({ site, instance }, catalog)];
  });
}
