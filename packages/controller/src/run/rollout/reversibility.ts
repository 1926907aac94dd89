import type { RoleDocument, Sha256, UseName } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { isHostProgram } from '@rolecall/protocol/host-programs';
import { partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { findAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { BlobGrants } from '../../contract/hub.ts';
import { mapWithConcurrency } from '../../plan/map-with-concurrency.ts';
import { storesData } from '../../plan/selection/stateful.ts';
import { appliedBeforeJob } from '../../store/applied/jobs.ts';
import type { Database } from '../../store/core/database.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';

/** Kinds that determine which version of a program runs. */
const PROGRAM_KINDS: ReadonlySet<string> = new Set([
  'package',
  'packageUpdates',
  'artifact',
  'container',
  'compose',
  'link',
]);

/**
 * Returns why restoring files could damage the data of a role that stores some. A newer program may have rewritten the
 * data by the time that it fails, and a new member may already hold some.
 */
export async function whyDataAtRisk(
  blobs: Pick<BlobGrants, 'get'>,
  role: RoleDocument | undefined,
  members: readonly InstanceState[],
): Promise<string | undefined> {
  if (role === undefined || !storesData(role)) return undefined;
  if (members.some(({ applied, gone }) => applied === null || gone)) {
    return `it adds or removes members of ${role.name}, which may hold data`;
  }
  const programsIn = async (catalog: Sha256 | null): Promise<string> =>
    canonical(
      (catalog === null ? [] : await resourcesIn(blobs, catalog)).flatMap(({ kind, key, params }) =>
        PROGRAM_KINDS.has(kind) ? [{ kind, key, params }] : [],
      ),
    );
  const upgrades = await mapWithConcurrency(
    members,
    async ({ planned, applied, catalog }) =>
      planned?.changes.some(({ kind }) => PROGRAM_KINDS.has(kind)) ||
      (catalog !== null && catalog !== applied && (await programsIn(applied)) !== (await programsIn(catalog))),
  );
  return upgrades.includes(true)
    ? `it changes the software of ${role.name}, which may upgrade its data format`
    : undefined;
}

/** Returns a use, and the uses that it waits for directly or indirectly. */
export function usesNeededBy({ instances }: RunState, use: UseName): ReadonlySet<UseName> {
  const uses = new Set([use]);
  for (const name of uses) {
    const needed = new Set(instances.ofWhole(name).flatMap(({ after, gone }) => (gone ? [] : after)));
    for (const id of needed) uses.add(partsOfInstance(id).use);
  }
  return uses;
}

/** Returns the one-time jobs that run before a use's members: its early jobs, and its dependencies' jobs. */
export function migrationsBefore(run: RunState, use: UseName): readonly InstanceState[] {
  return [...usesNeededBy(run, use)]
    .flatMap((name) => run.instances.ofWhole(name))
    .filter(({ job }) => job?.form === 'job' && (job.use !== use || job.beforeRollout === true));
}

export const migrationReason = ({ instance }: InstanceState): string => `the job ${titleOf(instance)} cannot be undone`;

/**
 * Returns why a rollback would go back past a migration of an earlier run, as when a failed rollout is resumed. A member
 * that has been applied since the migration is known to work with it.
 */
export async function whyBehindMigration(database: Database, run: RunState, use: UseName): Promise<string | undefined> {
  const site = run.created?.site;
  if (site === undefined) return undefined;
  const members = run.instances.ofUse(use);
  const migration = await findAsync(migrationsBefore(run, use), async ({ job }) => {
    const behind = job && (await appliedBeforeJob(database, { site, use: job.use, job: job.name }));
    return members.some(({ instance }) => behind?.has(instance));
  });
  return (
    migration && `the job ${titleOf(migration.instance)} has run since its last successful apply, and cannot be undone`
  );
}

/** Returns the planned changes that a rollback leaves in place, as `KIND KEY`. */
export const lastingChanges = (members: readonly InstanceState[]): readonly string[] => [
  ...new Set(
    members
      .flatMap(({ planned }) => planned?.changes ?? [])
      .filter(({ kind }) => kind === 'command' || kind === 'reboot' || kind === 'packageUpdates')
      .filter((change) => !isHostProgram(change))
      .map(({ kind, key }) => `${kind} ${key}`),
  ),
];
