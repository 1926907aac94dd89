import type { InstanceId, RunEventOf, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { jobOf, partsOfInstance } from '@rolecall/protocol/id-parts';
import { ApplyHistory, recipeTitle } from '../../../plan/index.ts';
import type { Database } from '../../../store/database.ts';
import { rollbackLimitOf } from '../../../store/retention.ts';
import { eventsOf } from '../../../store/runs.ts';
import { stateOf } from '../../state/plan-run.ts';
import type { RunState } from '../../state/state.ts';

type Created = RunEventOf<'created'>;

/**
 * Loads a run and checks that it can be rolled back.
 * @throws ControllerError `no_run`, `not_undoable`, `not_applied`, `not_finished`
 */
export async function undoable(
  database: Database,
  run: RunId,
): Promise<{ readonly created: Created; readonly state: RunState }> {
  const state = await stateOf(database, run);
  const { created, finished } = state;
  if (created === null) {
    throw new ControllerError('no_run', `run ${run} not found`, { hint: 'list runs with: controller runs' });
  }
  if (created.intent.is === 'recipe') {
    throw new ControllerError(
      'not_undoable',
      `run ${run} is a recipe (${recipeTitle(created.intent)}), and recipes cannot be rolled back`,
    );
  }
  if (created.intent.is === 'patch') {
    throw new ControllerError('not_undoable', `run ${run} patched hosts, and package upgrades cannot be rolled back`);
  }
  if (created.mode !== 'apply') throw new ControllerError('not_applied', `run ${run} is a plan and made no changes`);
  if (finished === null && !state.rollingBack) {
    throw new ControllerError('not_finished', `run ${run} has not finished yet`, {
      hint: `wait for it to finish, or cancel it: controller runs cancel ${run}`,
    });
  }
  if (created.term <= (await rollbackLimitOf(database, created.site))) {
    throw new ControllerError('not_undoable', `Cannot roll back run ${run}: the history around it has been pruned`, {
      hint: 'restore the previous values in the site and apply it',
    });
  }
  return { created, state };
}

/** Returns the instances that a run changed or tried to change. */
export async function touchedIn(database: Database, run: RunId): Promise<ReadonlySet<InstanceId>> {
  const touched = new Set<InstanceId>();
  for (const { body } of await eventsOf(database, run)) {
    if (body.event !== 'reported' || body.report.report !== 'resource') continue;
    // A job changes its cluster, so no host has a snapshot to restore.
    if (jobOf(body.instance) !== undefined) continue;
    if (body.report.outcome !== 'ok') touched.add(body.instance);
  }
  return touched;
}

/** Later runs build on this one, so they must be rolled back first. */
export async function refuseLater(
  database: Database,
  { site, run, term }: Created,
  touched: ReadonlySet<InstanceId>,
): Promise<void> {
  const undone = new Set<RunId>();
  /** For runs that were only partly rolled back, the uses that were. */
  const undoneUses = new Map<RunId, readonly string[]>();
  for (const later of await new ApplyHistory(database).after({ site, term })) {
    if (undone.has(later.run)) continue;
    const { intent } = later;
    if (intent.is !== 'undo') {
      const uses = undoneUses.get(later.run) ?? [];
      const left = [...touched].filter((instance) => !uses.includes(partsOfInstance(instance).use));
      await refuseShared(database, run, later, new Set(left));
    } else if (intent.uses === undefined) undone.add(intent.run);
    else undoneUses.set(intent.run, [...(undoneUses.get(intent.run) ?? []), ...intent.uses]);
  }
}

async function refuseShared(
  database: Database,
  run: RunId,
  { run: later, intent }: Pick<Created, 'run' | 'intent'>,
  touched: ReadonlySet<InstanceId>,
): Promise<void> {
  const shared = [...(await touchedIn(database, later))].find((instance) => touched.has(instance));
  if (shared === undefined) return;
  const hint =
    intent.is === 'recipe' || intent.is === 'patch'
      ? 'that run cannot be rolled back; restore the previous values in the site and apply it'
      : `roll that one back first: controller rollback ${later}`;
  throw new ControllerError('changed_later', `run ${later} changed ${shared} after run ${run}`, { hint });
}
