import type { Action, Change, Outcome } from '@rolecall/protocol';
import { foldChanges, foldOf, isFold } from '@rolecall/protocol/change-folds';

/** A change in a list. It has an outcome once it has been applied. */
export interface Listed {
  readonly use: string;
  readonly change: Change;
  readonly installed?: boolean | undefined;
  readonly outcome?: Outcome | undefined;
}

/** Routine changes of one use that share a line. */
export interface FoldRow<T> {
  readonly action: Action;
  readonly title: string;
  readonly items: readonly T[];
}

export const isFoldRow = <T extends Listed>(row: T | FoldRow<T>): row is FoldRow<T> => 'items' in row;

/** Returns the name of a change's fold, or undefined if it needs its own line. */
export const foldNameOf = ({ change, installed = false, outcome = 'changed' }: Listed): string | undefined =>
  outcome === 'changed' ? foldOf(change, installed) : undefined;

/** Replaces routine changes with folds. Each takes the place of its first change. */
export function foldRows<T extends Listed>(listed: readonly T[]): readonly (T | FoldRow<T>)[] {
  const groups = Map.groupBy(listed, (item, index) => {
    const name = foldNameOf(item);
    return name === undefined ? index : `${item.use} ${name}`;
  });
  return [...groups.values()].flatMap((items): readonly (T | FoldRow<T>)[] => {
    const [first] = items;
    if (first === undefined || foldNameOf(first) === undefined) return items;
    // A resource that differs between hosts is listed several times, but counts once.
    const distinct = new Map(items.map(({ change }) => [`${change.action} ${change.kind} ${change.key}`, change]));
    const [fold] = foldChanges([...distinct.values()], first.installed === true);
    return fold !== undefined && isFold(fold) ? [{ action: fold.action, title: fold.title, items }] : items;
  });
}
