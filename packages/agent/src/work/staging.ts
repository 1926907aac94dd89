import type { Sha256 } from '@rolecall/protocol';
import { fetchWithRetries } from '../catalog/fetch-with-retries.ts';
import { type Bound, idOf } from '../engine/bound.ts';
import { blankBound } from '../leftovers/blank-bound.ts';
import { providerOf } from '../packs/provider-of.ts';
import type { ActiveWork } from '../state/work.ts';
import { absentAmong, readLasting } from './absent.ts';
import { pastOf, type Task } from './bind-work.ts';
import type { WorkParts } from './parts.ts';

/** Before anything is staged: writes down what of the change that follows is new to its instance and not there. */
export async function prepareStaging(task: Task, { beyond }: ActiveWork, parts: WorkParts): Promise<void> {
  const { prepares } = task.catalog;
  if (prepares === undefined || beyond !== undefined) return;
  const absent = absentAmong(await readLasting(await changeThatFollows(task, prepares, parts)));
  if (Object.keys(absent).length === 0) return;
  const work = { leftovers: [], leaves: 'declared', absent, prepares } as const;
  parts.journal.append({ is: 'prepared', assignment: task.work, formerly: [], work });
}

/** Once it is staged: what came along with it, as a package brings its service, is as little from before as it is. */
export async function noteBrought(task: Task, { beyond }: ActiveWork, parts: WorkParts): Promise<void> {
  if (beyond?.prepares === undefined) return;
  const { prepares: catalog, absent } = beyond;
  const change = await changeThatFollows(task, catalog, parts);
  await noteThere(
    change.filter((one) => absent[idOf(one)] === true),
    { assignment: task.work, catalog },
    parts,
  );
}

/**
 * Once a change has failed or was cancelled: what came along with what it wrote, and was not reached itself. The next try would take it for older than
 * the instance.
 */
export async function noteBroughtHalfway(
  { hash, work: assignment }: Task,
  resources: readonly Bound[],
  { beyond }: ActiveWork,
  parts: WorkParts,
): Promise<void> {
  const { made } = parts.journal.state.ledger;
  const unreached = resources.filter((one) => beyond?.absent[idOf(one)] === true && made[idOf(one)] !== true);
  await noteThere(unreached, { assignment, catalog: hash }, parts);
}

async function noteThere(
  resources: readonly Bound[],
  of: { readonly assignment: string; readonly catalog: Sha256 },
  parts: WorkParts,
): Promise<void> {
  const present = [...(await readLasting(resources))].filter(([, { is }]) => is === 'present');
  const there = present.map(([one]) => ({ id: idOf(one), index: one.index }));
  if (there.length > 0) parts.journal.append({ is: 'brought', ...of, resources: there });
}

/** What that change declares and its instance did not have before, without secrets: it is only looked at. */
async function changeThatFollows(task: Task, hash: Sha256, parts: WorkParts): Promise<readonly Bound[]> {
  const { catalogs, binding: by } = parts;
  const catalog = await fetchWithRetries(() => catalogs.get(hash));
  await by.packs?.loadAdmitted(catalog.resources);
  const blank = { by, work: task.work, hide: [] };
  const bound = catalog.resources.flatMap((resource, index) => {
    const provider = providerOf(resource, by);
    return provider === undefined ? [] : [blankBound(resource, index, provider, blank)];
  });
  return pastOf({ ...task, catalog, hash }, parts).newAmong(bound);
}
