import type { AssignmentId, Sha256 } from '@rolecall/protocol';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import type { ActiveWork } from '../../state/work.ts';
import { fetchWithRetries } from '../catalog/fetch-with-retries.ts';
import { type BoundResource, idOf } from '../engine/bound.ts';
import { listenersOf } from '../engine/restart-on-change.ts';
import { bindWithoutSecrets } from '../leftovers/bind-without-secrets.ts';
import { providerOf } from '../packs/provider-of.ts';
import { absentAmong, readPersistent } from './absent.ts';
import { pastOf, type Task } from './bind-work.ts';
import type { WorkDeps } from './deps.ts';

/**
 * Before staging, journals which resources of the upcoming catalog are new to the instance and absent from the host.
 */
export async function prepareStaging(task: Task, { beyond }: ActiveWork, parts: WorkDeps): Promise<void> {
  const { prepares } = task.catalog;
  if (prepares === undefined || beyond !== undefined) return;
  const absent = absentAmong(await readPersistent(await upcomingResources(task, prepares, parts)));
  if (Object.keys(absent).length === 0) return;
  const work = { leftovers: [], leaves: 'declared', absent, prepares } as const;
  parts.journal.append({ is: 'prepared', assignment: task.work, formerly: [], work });
}

/** Makes an early write trigger the services and commands that watch it, which only the upcoming catalog declares. */
export async function withUpcomingWatchers(
  staged: readonly BoundResource[],
  task: Task,
  parts: WorkDeps,
): Promise<readonly BoundResource[]> {
  const { prepares } = task.catalog;
  if (prepares === undefined || partsOfAssignment(task.work as AssignmentId).stage !== 'prepare') return staged;
  const own = new Set(staged.map(idOf));
  const later = (await bindForReading(task, prepares, parts)).bound.filter((bound) => !own.has(idOf(bound)));
  const listeners = listenersOf(later);
  return staged.map((bound) => ({
    ...bound,
    otherListeners: [...(bound.otherListeners ?? []), ...(listeners.get(idOf(bound)) ?? [])],
  }));
}

/**
 * After staging, journals the resources that appeared as a side effect, such as a package's service, so that they don't
 * count as pre-existing.
 */
export async function recordByproducts(task: Task, { beyond }: ActiveWork, parts: WorkDeps): Promise<void> {
  if (beyond?.prepares === undefined) return;
  const { prepares: catalog, absent } = beyond;
  const upcoming = await upcomingResources(task, catalog, parts);
  await recordPresent(
    upcoming.filter((bound) => absent[idOf(bound)] === true),
    { assignment: task.work, catalog },
    parts,
  );
}

/**
 * After a failed or cancelled apply, journals the resources that weren't reached but appeared as a side effect.
 * Otherwise the next attempt would treat them as pre-existing.
 */
export async function recordPartialByproducts(
  { hash, work: assignment }: Task,
  resources: readonly BoundResource[],
  { beyond }: ActiveWork,
  parts: WorkDeps,
): Promise<void> {
  const { made } = parts.journal.state.ledger;
  const unreached = resources.filter((bound) => beyond?.absent[idOf(bound)] === true && made[idOf(bound)] !== true);
  await recordPresent(unreached, { assignment, catalog: hash }, parts);
}

async function recordPresent(
  resources: readonly BoundResource[],
  origin: { readonly assignment: string; readonly catalog: Sha256 },
  parts: WorkDeps,
): Promise<void> {
  const present = [...(await readPersistent(resources))].filter(([, { is }]) => is === 'present');
  const entries = present.map(([bound]) => ({ id: idOf(bound), index: bound.index }));
  if (entries.length > 0) parts.journal.append({ is: 'brought', ...origin, resources: entries });
}

/** The upcoming catalog's resources are only read, so they need no secrets. */
async function bindForReading({ work }: Task, hash: Sha256, { catalogs, binding: by }: WorkDeps) {
  const catalog = await fetchWithRetries(() => catalogs.get(hash));
  await by.packs?.loadAdmitted(catalog.resources);
  const bound = catalog.resources.flatMap((resource, index) => {
    const provider = providerOf(resource, by);
    return provider === undefined ? [] : [bindWithoutSecrets(resource, index, provider, { by, work, hide: [] })];
  });
  return { catalog, bound };
}

/** Returns the upcoming catalog's resources that are new to the instance. */
async function upcomingResources(task: Task, hash: Sha256, parts: WorkDeps): Promise<readonly BoundResource[]> {
  const { catalog, bound } = await bindForReading(task, hash, parts);
  return pastOf({ ...task, catalog, hash }, parts).newAmong(bound);
}
