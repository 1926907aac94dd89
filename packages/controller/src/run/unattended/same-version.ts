import type { RunEventOf } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Database } from '../../store/core/database.ts';
import { partialWrites } from '../../store/instances/partial-writes.ts';
import { changesAfter, findDeployment } from '../../store/versions/deployments.ts';
import { instanceVersions } from '../../store/versions/instance-versions.ts';
import { desiredOf, siteVersions } from '../../store/versions/site-versions.ts';
import { readState } from '../state/plan-run.ts';
import type { RunState } from '../state/state.ts';

type Created = RunEventOf<'created'>;

export const superseded = (site: string): ControllerError =>
  new ControllerError('superseded', `the site ${site} was deployed or rolled back while this work was being planned`);

const mixed = (site: string, reason: string): ControllerError =>
  new ControllerError('mixed_versions', `${reason}. Apply the site ${site} by hand first, or roll it back`);

/**
 * Checks that a plan which applies a version again leaves every instance with the version that it has.
 * @throws ControllerError `superseded`, `mixed_versions`
 */
export async function refuseVersionChange(database: Database, plan: RunState, created: Created): Promise<void> {
  const { site, bundle, cause, repeats } = created;
  const version = (await findDeployment(database, repeats))?.version;
  const codes = new Map<unknown, string>((await siteVersions(database, site)).map((row) => [row.version, row.code]));
  const isSame = (other: number | null | undefined) => codes.has(other) && codes.get(other) === codes.get(version);
  if (cause === 'schedule' && !isSame((await desiredOf(database, site)).version)) throw superseded(site);

  // A newer version that failed may have migrated data already.
  const writes = (await partialWrites(database, site)).filter(({ instance }) => plan.instances.has(instance));
  const current = new Map((await instanceVersions(database, site)).map((row) => [row.instance, row]));
  for (const run of new Set(writes.map((write) => write.run)))
    if (!isSame((await findDeployment(database, run))?.version))
      throw mixed(site, `run ${run} applied only part of another version`);
  for (const { instance, job, gone, planned } of plan.instances.values()) {
    const row = current.get(instance);
    // A repair's bundle may list other enrolled hosts than that of another role on its host.
    if (job === null && (gone || !isSame(row?.version) || (cause === 'repair' && row?.bundle !== bundle)))
      throw mixed(site, `${instance} does not have the version of ${site} from run ${repeats}`);
    const differences = planned?.changes.flatMap((change) => change.differences) ?? [];
    if (job?.key != null && differences.length > 0)
      throw mixed(site, `the job ${job.use}.${job.name} last ran with another key or name, and would run again`);
  }
  if (cause !== 'rotation') await refuseAgainstRollback(database, plan, site);
}

/** A rollback may not have reached every host. The same version can also repeat a change, if it came from a new secret. */
async function refuseAgainstRollback(database: Database, { instances }: RunState, site: string): Promise<void> {
  const { action, run, term } = await desiredOf(database, site);
  if (action !== 'rollback' || run === null) return;
  const rollback = await readState(database, run);
  const later = await changesAfter(database, { site, term });
  const repeated = instances.values().find(({ instance, becomes }) => {
    const node = later.has(instance) ? undefined : rollback.instances.get(instance);
    return node !== undefined && node.applied !== node.becomes && becomes === node.applied;
  });
  if (repeated !== undefined) throw mixed(site, `${repeated.instance} would get what run ${run} set out to roll back`);
}
