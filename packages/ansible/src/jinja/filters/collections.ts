import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import { isDict, itemsOf, numberIn, textOf } from '../values.ts';

/** The number of selections grows so fast that a mistake would exhaust the memory. */
const MAX_SELECTIONS = 100_000;

/** Returns every way to select `size` items, in the order of Python's itertools. */
function selections(items: readonly unknown[], size: number, isOrdered: boolean): readonly (readonly unknown[])[] {
  const found: unknown[][] = [];
  const extend = (chosen: readonly number[]): void => {
    if (found.length > MAX_SELECTIONS) throw new JinjaError('value', `more than ${MAX_SELECTIONS} combinations`);
    if (chosen.length === size) found.push(chosen.map((index) => items[index]));
    else {
      const start = isOrdered ? 0 : (chosen.at(-1) ?? -1) + 1;
      for (let index = start; index < items.length; index++) if (!chosen.includes(index)) extend([...chosen, index]);
    }
  };
  if (size <= items.length) extend([]);
  return found;
}

export const collectionFilters: Readonly<Record<string, Applied>> = {
  combinations: (value, [size]) => selections(itemsOf(value), numberIn(size) ?? 0, false),
  permutations: (value, [size]) => selections(itemsOf(value), numberIn(size) ?? itemsOf(value).length, true),
  slice: (value, [count, filler], named) => {
    const [items, slices, fill] = [itemsOf(value), numberIn(named.slices ?? count) ?? 1, named.fill_with ?? filler];
    const [size, longer] = [Math.floor(items.length / slices), items.length % slices];
    const startOf = (index: number) => index * size + Math.min(index, longer);
    return Array.from({ length: slices }, (_, i) => [
      ...items.slice(startOf(i), startOf(i + 1)),
      ...(fill !== undefined && fill !== null && i >= longer ? [fill] : []),
    ]);
  },
  rekey_on_member: (value, [member, duplicates = 'error'], named) => {
    const name = textOf(named.key ?? member);
    const result = new Map<string, unknown>();
    for (const item of isDict(value) ? Object.values(value) : itemsOf(value)) {
      if (!isDict(item) || item[name] === undefined) throw new JinjaError('value', `an item has no key ${name}`);
      const key = textOf(item[name]);
      if (result.has(key) && (named.duplicates ?? duplicates) !== 'overwrite')
        throw new JinjaError('value', `several items have the key ${key}`);
      result.set(key, item);
    }
    return Object.fromEntries(result);
  },
};
