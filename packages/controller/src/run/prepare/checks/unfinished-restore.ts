import { recipeHolder } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { warned } from '../../../plan/notes.ts';
import { heldLocks } from '../../../store/runs/locks.ts';
import { appliedUses, type Check } from './check.ts';

/** Warns before an apply starts a half-restored cluster. It is not refused, because it may fix what stopped the restore. */
export const unfinishedRestore: Check = {
  async report(plan) {
    const held = await heldLocks(plan.planning.services.database);
    const locks = held.filter(({ site, kept, open }) => site === plan.created.site && kept && !open);
    return appliedUses(plan).flatMap(({ use }) => {
      const lock = locks.find(({ holder }) => holder === recipeHolder({ use, recipe: 'restore', host: null }));
      if (lock === undefined) return [];
      const message = `its restore from run ${lock.run} is unfinished, so an apply may start members with different or partial data`;
      return [warned(use, diagnostic('restore_unfinished', message))];
    });
  },
};
