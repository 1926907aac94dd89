import type { InstanceId, RunEventOf, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { jobOf } from '@rolecall/protocol/id-parts';
import { recipeTitle } from '../../../plan/index.ts';
import { appliedOf } from '../../../store/applied/applied.ts';
import type { Database } from '../../../store/core/database.ts';
import { rollbackLimitOf } from '../../../store/retention/retention.ts';
import { createdOf, eventsOf } from '../../../store/runs/runs.ts';
import { changesAfter, instancesBefore } from '../../../store/versions/deployments.ts';
import type { InstanceState } from '../../state/instance-state.ts';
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
  if (created.intent.is === 'ansible') {
    throw new ControllerError('not_undoable', `run ${run} ran Ansible, whose changes cannot be rolled back`);
  }
  if (created.mode !== 'apply') throw new ControllerError('not_applied', `run ${run} is a plan and made no changes`);
  if (finished === null && !state.rollingBack) {
    throw new ControllerError('not_finished', `run ${run} has not finished yet`, {
      hint: `wait for it to finish, or cancel it: controller runs cancel ${run}`,
    });
  }
  if (created.term <= (await rollbackLimitOf(database, created.site))) {
    throw new ControllerError('not_undoable', `cannot roll back run ${run}: the history around it has been pruned`, {
      hint: returnHint(created.site),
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

export const returnHint = (site: string): string =>
  `choose a version from \`controller sites history ${site}\`, and pass it to \`controller rollback ${site} --to\``;

/** Later runs build on this one, so they must be rolled back first. */
export async function refuseLater(
  database: Database,
  created: Created,
  changed: readonly InstanceState[],
): Promise<void> {
  const { run, site } = created;
  const [laterRuns, before, catalogs] = await Promise.all([
    changesAfter(database, created),
    instancesBefore(database, run),
    appliedOf(database, site),
  ]);
  for (const { instance, applied, becomes } of changed) {
    const later = laterRuns.get(instance);
    if (later !== undefined) {
      const { intent, cause } = (await createdOf(database, later)) ?? {};
      const hint =
        intent?.is === 'recipe' || cause === 'rotation'
          ? `that run cannot be rolled back; ${returnHint(site)}`
          : `roll that one back first: controller rollback ${later}`;
      throw new ControllerError('changed_later', `run ${later} changed ${instance} after run ${run}`, { hint });
    }
    // The snapshots of a repair, a rollback or an undone run do not fit a host that has been rolled back further since.
    if (before.get(instance)?.state !== 'changed' && ![applied, becomes].includes(catalogs.get(instance) ?? null))
      throw new ControllerError(
        'changed_later',
        `${instance} no longer has the version from before or after run ${run}`,
        {
          hint: returnHint(site),
        },
      );
  }
}
