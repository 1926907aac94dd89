import type { RunId } from '@rolecall/protocol';
import { jobOf } from '@rolecall/protocol/id-parts';
import { appliedOf } from '../../store/applied.ts';
import { nodesOfRun, type RunSummary, succeededInRun } from '../../store/references.ts';
import { type Pass, pause } from './pass.ts';

/** This many of a site's latest applies can always be rolled back, regardless of age. */
const MIN_ROLLBACKS = 5;

/** The applies of one site that rollbacks and health checks read. */
export interface RollbackHistory {
  readonly needed: ReadonlySet<RunId>;
  /** Applies that can no longer be rolled back once any of them is pruned, newest first. */
  readonly older: readonly RunSummary[];
}

/**
 * Finds the applies that must be kept for rollbacks. A rollback reads every later apply, to see whether one changed the
 * same instances. It also reads the last earlier apply of each instance, to evaluate that version of the site. A gap
 * would make it silently pick the wrong run. This therefore keeps an unbroken range of recent applies, plus the older
 * ones at which a search from that range would stop.
 *
 * @param recent - Applies that must remain possible to roll back.
 * @param pinned - Applies that are kept for another reason.
 */
export async function findRollbackHistory(
  pass: Pass,
  site: string,
  applies: readonly RunSummary[],
  { recent, pinned }: { readonly recent: ReadonlySet<RunId>; readonly pinned: ReadonlySet<RunId> },
): Promise<RollbackHistory> {
  const applied = [...(await appliedOf(pass.database, site)).keys()];
  const changing = await withoutJobRecipes(pass, applies);
  const count = Math.max(
    applied.length > 0 ? MIN_ROLLBACKS : 0,
    changing.findLastIndex(({ run }) => recent.has(run)) + 1,
  );
  const [range, older] = [changing.slice(0, count), changing.slice(count)];
  const needed = new Set(range.map(({ run }) => run));
  if (older.length === 0 || (range.length === 0 && !older.some(({ run }) => pinned.has(run)))) return { needed, older };

  const search = new Search();
  search.lookFor(applied);
  for (const apply of range) {
    search.lookFor(await nodesOfRun(pass.database, apply.run));
    await pause(pass);
  }
  const undone = new Set(range.map(({ undoes }) => undoes));
  const rollbacks = Map.groupBy(older, ({ undoes }) => undoes);
  // An unchanged instance still refers to a run that was rolled back. Without the rollback, that run would look current.
  const keepRollbacksOf = (run: RunId): void => {
    for (const rollback of rollbacks.get(run) ?? []) {
      needed.add(rollback.run);
      undone.add(run);
      keepRollbacksOf(rollback.run);
    }
  };
  for (const apply of older) {
    const isFound = search.visit(apply, await succeededInRun(pass.database, apply.run));
    if (isFound || undone.has(apply.run) || pinned.has(apply.run)) {
      needed.add(apply.run);
      undone.add(apply.undoes);
      keepRollbacksOf(apply.run);
    }
    // A rollback restores the state before the run that it undid, so the search restarts there.
    if (undone.has(apply.run)) search.lookFor(await nodesOfRun(pass.database, apply.run));
    await pause(pass);
  }
  return { needed, older };
}

/** Returns the applies newest first, without recipes that only ran jobs. A nightly backup plays no part in a rollback. */
async function withoutJobRecipes(pass: Pass, applies: readonly RunSummary[]): Promise<readonly RunSummary[]> {
  const kept: RunSummary[] = [];
  for (const apply of applies.toSorted((a, b) => b.term - a.term)) {
    if (apply.intent === 'recipe' && apply.finished !== null) {
      await pause(pass);
      if ((await nodesOfRun(pass.database, apply.run)).every((node) => jobOf(node) !== undefined)) continue;
    }
    kept.push(apply);
  }
  return kept;
}

/** A pseudo-instance for the site as a whole, which every apply matches. */
const WHOLE_SITE = '';

/** Walks back through applies to the last one that succeeded for each instance. */
class Search {
  /** Recipes and patches do not always count as a version of the site, so search both with and without them. */
  readonly #searches = [[], ['recipe'], ['recipe', 'patch']].map((ignored: readonly string[]) => ({
    ignored,
    open: new Set<string>(),
  }));

  lookFor(instances: readonly string[]): void {
    for (const { open } of this.#searches) for (const instance of [WHOLE_SITE, ...instances]) open.add(instance);
  }

  /** Returns whether a search ends at this apply. */
  visit({ intent }: RunSummary, succeeded: readonly string[]): boolean {
    let isFound = false;
    for (const { ignored, open } of this.#searches) {
      if (ignored.includes(intent)) continue;
      for (const instance of [WHOLE_SITE, ...succeeded]) isFound = open.delete(instance) || isFound;
    }
    return isFound;
  }
}
