import type { InstanceId, Json, JsonObject, RunId } from '@rolecall/protocol';
import { appliedAfter, appliedFrozen, forgetApplied, noteApplied } from '../../store/applied/applied.ts';
import { markIdentitiesRestored } from '../../store/applied/identities.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { restoreWrites } from '../../store/instances/partial-writes.ts';
import { setInstanceVersion } from '../../store/versions/instance-versions.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';
import { changeUndone } from '../versions/instance-changes.ts';

type InstanceRef = Pick<InstanceState, 'instance' | 'after' | 'becomes' | 'formerly'>;

/** Extra data to record for an instance that is up. */
export interface Noted {
  readonly output?: Json | undefined;
  readonly frozen?: JsonObject | null | undefined;
  /** Its dependencies in the site, if they differ from its dependencies in this run. */
  readonly after?: readonly InstanceId[] | undefined;
  /** In a rollback, the deployment whose version was restored. */
  readonly deployment?: RunId | undefined;
}

/**
 * Returns the store changes that record an instance's applied catalog for later plans. A rollback records the previous
 * catalog.
 */
export async function appliedChanges(
  database: Database,
  { created }: Pick<RunState, 'created'>,
  known: InstanceRef,
  { output, frozen, after: own, deployment }: Noted = {},
): Promise<readonly StoreWrite[]> {
  if (created === null) return [];
  const { site, run, intent } = created;
  const { instance, becomes } = known;
  const renamed = known.formerly.map((former) => forgetApplied(site, former));
  const identitiesRestored = markIdentitiesRestored(site, instance, known.formerly);
  // A failed run may have left writes before the rolled-back run. The rollback restores them on the host.
  const restored =
    intent.is === 'undo'
      ? [restoreWrites({ site, instance, run: intent.run }), await changeUndone(database, intent.run, instance)]
      : [];
  if (becomes === null) return [forgetApplied(site, instance), identitiesRestored, ...renamed, ...restored];
  const applied = {
    ...{ site, instance, run, catalog: becomes },
    // A rollback walks the graph in reverse, so this run's edges are not the real dependencies.
    after: intent.is === 'undo' ? await appliedAfter(database, site, instance) : (own ?? known.after),
    ...(output === undefined ? {} : { output }),
    // Existing values win. A newer version of the role may add more frozen settings.
    ...(frozen == null ? {} : { frozen: { ...frozen, ...(await appliedFrozen(database, site, instance)) } }),
  };
  return [
    noteApplied(applied),
    setInstanceVersion({ site, instance }, deployment ?? run),
    identitiesRestored,
    ...renamed,
    ...restored,
  ];
}
