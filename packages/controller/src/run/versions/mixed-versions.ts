import type { HostName, InstanceId, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { foldNames } from '@rolecall/protocol/fold-names';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import { filterAsync } from '../../async-arrays.ts';
import { isAllUses } from '../../plan/index.ts';
import { type AppliedState, appliedState } from '../../store/applied/applied-state.ts';
import type { Database } from '../../store/core/database.ts';
import { lastWriters, partialWrites } from '../../store/instances/partial-writes.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { findDeployment } from '../../store/versions/deployments.ts';
import { instanceVersions, onLiveHosts } from '../../store/versions/instance-versions.ts';
import { siteVersions } from '../../store/versions/site-versions.ts';

type OfInstance = Pick<AppliedState, 'instance'>;

/** Returns the instances that lack the code of `source`, or also have part of another version. */
async function withOtherCode(
  database: Database,
  { site, version }: AppliedState,
  instances: readonly OfInstance[],
): Promise<readonly InstanceId[]> {
  const codes = new Map<unknown, string>((await siteVersions(database, site)).map((row) => [row.version, row.code]));
  const current = new Map((await instanceVersions(database, site)).map((row) => [row.instance, row.version]));
  const writers = await lastWriters(database, site);
  const differs = (other: number | null | undefined) => codes.get(other) !== codes.get(version);
  return filterAsync(
    onLiveHosts(database, instances).map(({ instance }) => instance),
    async (instance) =>
      differs(current.get(instance)) ||
      (writers.has(instance) && differs((await findDeployment(database, writers.get(instance)))?.version)),
  );
}

function refuseIfAny(instances: readonly InstanceId[], { site, version }: AppliedState, hint: string): void {
  const hosts = [...new Set(instances.map((instance) => partsOfInstance(instance).host))].sort();
  if (hosts.length === 0) return;
  const message = `version ${version} of the site ${site} is not fully applied on ${foldNames(hosts)}, so its steps cannot run there`;
  throw new ControllerError('mixed_versions', message, { hint });
}

/**
 * A recipe that applies the members of a cluster would give all of them the version of `source`.
 * @throws ControllerError `mixed_versions`
 */
export async function refuseMixedMembers(
  database: Database,
  source: AppliedState,
  members: readonly AppliedState[],
): Promise<void> {
  const hint = 'apply the whole site or roll it back first, or choose the version with --site site.ts';
  refuseIfAny(await withOtherCode(database, source, members), source, hint);
}

/**
 * A runbook changes nothing when it is applied, so it gets a new version even on a host whose roles fail to. Roles that
 * an operator has deliberately applied apart from it, with tags, do not count.
 * @throws ControllerError `mixed_versions`
 */
export async function refuseMixedRunbook(
  database: Database,
  source: AppliedState,
  use: UseName,
  hosts: readonly HostName[],
): Promise<void> {
  const { site, sourceRun } = source;
  const involved = new Set(hosts);
  const isInvolved = ({ instance }: OfInstance): boolean => involved.has(partsOfInstance(instance).host);
  const published = sourceRun === null ? undefined : await createdOf(database, sourceRun);
  const rows = (await instanceVersions(database, site)).filter(isInvolved);
  // A repair or a rotation does not make a version newer, so compare the applies that chose them.
  const earlier = await filterAsync(
    [...new Set(rows.map((row) => row.sourceRun))],
    async (run) =>
      published !== undefined &&
      isAllUses(published) &&
      ((await findDeployment(database, run))?.term ?? 0) < published.term,
  );
  const behind = rows.filter((row) => earlier.includes(row.sourceRun));
  const halfApplied = await filterAsync(
    (await partialWrites(database, site)).filter(isInvolved),
    async ({ instance, catalog }) => catalog !== (await appliedState(database, site, instance))?.catalog,
  );
  const own = hosts.map((host) => ({ instance: instanceId(use, host) }));
  const hint = 'apply the whole site or roll it back, then start the runbook again';
  refuseIfAny(await withOtherCode(database, source, [...own, ...behind, ...halfApplied]), source, hint);
}
