import type { Fault, InstanceId, RunId } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { findAsync } from '../../async-arrays.ts';
import { isAllUses } from '../../plan/index.ts';
import { appliedStates } from '../../store/applied/applied-state.ts';
import type { Database } from '../../store/core/database.ts';
import { partialWrites } from '../../store/instances/partial-writes.ts';
import { findRun } from '../../store/runs/runs.ts';
import type { RunState } from '../state/state.ts';

/**
 * Returns an error if another run has changed the plan's instances since it was made. Applying the plan would silently
 * undo that run. A run that applied the same catalogs does not count.
 */
export async function whyStale(database: Database, { created, instances }: RunState): Promise<Fault | undefined> {
  if (created === null) return undefined;
  const started = (await findRun(database, created.run))?.started ?? 0;
  const applied = new Map((await appliedStates(database, created.site)).map((state) => [state.instance, state]));
  for (const node of instances.values()) {
    const now = applied.get(node.instance);
    const catalog = now?.catalog ?? null;
    const isDone = node.catalog !== null && catalog === node.becomes;
    if (node.job === null && catalog !== node.applied && !isDone) return stale(database, node.instance, now?.run);
  }
  const written = await findAsync(await partialWrites(database, created.site), async ({ instance, catalog, run }) => {
    const node = instances.get(instance);
    // An automatic rollback is planned before the run that it undoes has finished.
    if (created.intent.is === 'undo' && created.intent.run === run) return false;
    return (
      node !== undefined && catalog !== node.becomes && ((await findRun(database, run))?.finished ?? started) > started
    );
  });
  if (written !== undefined) return stale(database, written.instance, written.run);
  if (!['converge', 'destroy'].includes(created.intent.is) || !isAllUses(created)) return undefined;
  // The other run may have added a role or host that this plan does not include.
  const added = [...applied.values()].find(
    ({ instance, at, bundle }) =>
      at > started &&
      bundle !== created.bundle &&
      !instances.has(instance) &&
      (created.limit === null || instances.onHost(partsOfInstance(instance).host).length > 0),
  );
  return added && (await stale(database, added.instance, added.run));
}

async function stale(database: Database, instance: InstanceId, run: RunId | undefined): Promise<Fault> {
  const operator = run && (await findRun(database, run))?.operator;
  const what = operator === undefined ? `${instance} was removed` : `${operator} changed ${instance} in run ${run}`;
  return {
    code: 'moved',
    message: `${what} after this plan was created, so the plan was not applied`,
    hint: 'check that you have the latest version of the site, and plan again',
  };
}
