import type { Applied, Engine } from '../engine.ts';
import { JinjaError } from '../error.ts';
import { filterNamed } from '../foreign.ts';
import { itemOf } from '../members.ts';
import {
  type Dict,
  floatOf,
  isDict,
  isEqual,
  isFloat,
  isList,
  isTrue,
  itemsOf,
  numberIn,
  order,
  textOf,
  Undefined,
} from '../values.ts';

/** Resolves a dotted attribute path, as in `attribute='address.city'`. */
export const attributeIn = (item: unknown, attribute: unknown): unknown =>
  typeof attribute === 'number'
    ? itemOf(item, attribute)
    : textOf(attribute)
        .split('.')
        .reduce((value, name) => itemOf(value, /^\d+$/.test(name) ? Number(name) : name), item);

const foldCase = (value: unknown, isCaseSensitive: unknown): unknown =>
  typeof value === 'string' && isCaseSensitive !== true ? value.toLowerCase() : value;

function sorted(items: readonly unknown[], by: (item: unknown) => unknown, isReverse: boolean): readonly unknown[] {
  const keyed = items.map((item) => ({ item, key: by(item) }));
  keyed.sort((entry, other) => (isReverse ? -1 : 1) * order(entry.key, other.key));
  return keyed.map(({ item }) => item);
}

const sort: Applied = (value, [reverse, caseSensitive, attribute], named) => {
  const by = named.attribute ?? attribute;
  const isCaseSensitive = named.case_sensitive ?? caseSensitive;
  const names = by === undefined || by === null ? undefined : textOf(by).split(',');
  const key = (item: unknown) =>
    names === undefined
      ? foldCase(item, isCaseSensitive)
      : names.map((name) => foldCase(attributeIn(item, name), isCaseSensitive));
  return sorted(itemsOf(value), key, isTrue(named.reverse ?? reverse ?? false));
};

function unique(items: readonly unknown[], key: (item: unknown) => unknown = (item) => item): readonly unknown[] {
  const seen: unknown[] = [];
  return items.filter((item) => {
    const own = key(item);
    const isNew = !seen.some((seenKey) => isEqual(seenKey, own));
    if (isNew) seen.push(own);
    return isNew;
  });
}

/** Returns a predicate that applies the named test, or checks truthiness if no test is named. */
function passes(positional: readonly unknown[], named: Dict, engine: Engine): (value: unknown) => boolean {
  const [name, ...args] = positional;
  if (name === undefined) return isTrue;
  const test = engine.tests[textOf(name)];
  if (test === undefined) throw new JinjaError('unsupported', `unknown test "${textOf(name)}"`);
  return (value) => isTrue(test(value, args, named, engine));
}

const select =
  (isKept: boolean): Applied =>
  (value, positional, named, engine) => {
    const matches = passes(positional, named, engine);
    return itemsOf(value).filter((item) => matches(item) === isKept);
  };

const selectBy =
  (isKept: boolean): Applied =>
  (value, [attribute, ...rest], named, engine) => {
    const matches = passes(rest, named, engine);
    const test = (found: unknown) => (rest.length === 0 && found instanceof Undefined ? false : matches(found));
    return itemsOf(value).filter((item) => test(attributeIn(item, attribute)) === isKept);
  };

function itemAt(value: unknown, index: number, which: string): unknown {
  const items = itemsOf(value);
  return items.length === 0 ? new Undefined(`the ${which} item of an empty list`) : items.at(index);
}

const map: Applied = (value, [name, ...args], named, engine) => {
  if (name === undefined) {
    return itemsOf(value).map((item) => {
      const found = attributeIn(item, named.attribute);
      return found instanceof Undefined && named.default !== undefined ? named.default : found;
    });
  }
  const filter = filterNamed(textOf(name), engine);
  if (filter === undefined) throw new JinjaError('unsupported', `unknown filter "${textOf(name)}"`);
  return itemsOf(value).map((item) => filter(item, args, named, engine));
};

function flattened(items: readonly unknown[], levels: number, keepsNulls: boolean): readonly unknown[] {
  return items.flatMap((item) => {
    if (isList(item)) return levels === 0 ? [item] : flattened(item, levels - 1, keepsNulls);
    return !keepsNulls && [null, 'None', 'null'].includes(item as null) ? [] : [item];
  });
}

function groups(items: readonly unknown[], attribute: unknown): readonly unknown[] {
  const keys = sorted(unique(items.map((item) => attributeIn(item, attribute))), (key) => foldCase(key, false), false);
  return keys.map((key) => [key, items.filter((item) => isEqual(attributeIn(item, attribute), key))]);
}

function batches(items: readonly unknown[], size: number, fill: unknown): readonly unknown[] {
  const all: unknown[][] = [];
  for (let at = 0; at < items.length; at += size) all.push(items.slice(at, at + size));
  while (fill !== undefined && (all.at(-1)?.length ?? size) < size) all.at(-1)?.push(fill);
  return all;
}

const extreme =
  (sign: number): Applied =>
  (value, _, { attribute }) => {
    const by = (item: unknown) => foldCase(attribute === undefined ? item : attributeIn(item, attribute), false);
    const items = itemsOf(value);
    if (items.length === 0) return new Undefined('the min or max of an empty list');
    return items.reduce((best, item) => (sign * order(by(item), by(best)) < 0 ? item : best));
  };

const includesEqual = (item: unknown, list: readonly unknown[]): boolean =>
  list.some((candidate) => isEqual(candidate, item));

function joined(value: unknown, sign: unknown, attribute: unknown): string {
  const items = itemsOf(value, 'join').map((item) => (attribute === undefined ? item : attributeIn(item, attribute)));
  return items.map(textOf).join(textOf(sign));
}

function zipped(lists: readonly (readonly unknown[])[], length: number, fill: unknown): readonly unknown[] {
  return Array.from({ length }, (_, i) => lists.map((list) => (i < list.length ? list[i] : fill)));
}

function lengthOf(value: unknown): number {
  if (isDict(value) || typeof value === 'string' || isList(value)) return itemsOf(value).length;
  throw new JinjaError('value', 'the value has no length');
}

export const listFilters: Readonly<Record<string, Applied>> = {
  length: lengthOf,
  count: lengthOf,
  list: (value) => (value instanceof Undefined ? [] : [...itemsOf(value)]),
  first: (value) => itemAt(value, 0, 'first'),
  last: (value) => itemAt(value, -1, 'last'),
  join: (value, [sign = '', attribute], named) => joined(value, named.d ?? sign, named.attribute ?? attribute),
  sort,
  reverse: (value) => (typeof value === 'string' ? [...value].reverse().join('') : [...itemsOf(value)].reverse()),
  unique: (value, [caseSensitive], named) =>
    unique(itemsOf(value), (item) =>
      foldCase(
        named.attribute === undefined ? item : attributeIn(item, named.attribute),
        named.case_sensitive ?? caseSensitive ?? false,
      ),
    ),
  map,
  select: select(true),
  reject: select(false),
  selectattr: selectBy(true),
  rejectattr: selectBy(false),
  min: extreme(1),
  max: extreme(-1),
  sum: (value, [attribute, start = 0], named) => {
    const by = named.attribute ?? attribute;
    const items = [named.start ?? start, ...itemsOf(value).map((item) => (by == null ? item : attributeIn(item, by)))];
    if (items.every(isList)) return items.flat();
    const total = items.reduce<number>((sum, item) => sum + (numberIn(item) ?? 0), 0);
    return items.some(isFloat) ? floatOf(total) : total;
  },
  groupby: (value, [attribute], named) => groups(itemsOf(value), named.attribute ?? attribute),
  batch: (value, [size, fill], named) =>
    batches(itemsOf(value), numberIn(named.linecount ?? size) ?? 1, named.fill_with ?? fill),
  flatten: (value, [levels], named) =>
    flattened(itemsOf(value), numberIn(named.levels ?? levels) ?? -1, named.skip_nulls === false),
  difference: (value, [other]) => unique(itemsOf(value)).filter((item) => !includesEqual(item, itemsOf(other))),
  intersect: (value, [other]) => unique(itemsOf(value)).filter((item) => includesEqual(item, itemsOf(other))),
  union: (value, [other]) => unique([...itemsOf(value), ...itemsOf(other)]),
  symmetric_difference: (value, [other]) => [
    ...unique(itemsOf(value)).filter((item) => !includesEqual(item, itemsOf(other))),
    ...unique(itemsOf(other)).filter((item) => !includesEqual(item, itemsOf(value))),
  ],
  zip: (value, others) => {
    const lists = [value, ...others].map((list) => itemsOf(list));
    return zipped(lists, Math.min(...lists.map(({ length }) => length)), null);
  },
  zip_longest: (value, others, { fillvalue = null }) => {
    const lists = [value, ...others].map((list) => itemsOf(list));
    return zipped(lists, Math.max(...lists.map(({ length }) => length)), fillvalue);
  },
  product: (value, others) =>
    others.reduce<readonly (readonly unknown[])[]>(
      (all, other) => all.flatMap((row) => itemsOf(other).map((item) => [...row, item])),
      itemsOf(value).map((item) => [item]),
    ),
  extract: (value, [container, more]) =>
    [value, ...(more === undefined ? [] : isList(more) ? more : [more])].reduce(
      (found, key) => itemOf(found, key),
      container,
    ),
  subelements: (value, [name, options], named) => {
    const skipMissing = isTrue(named.skip_missing ?? (isDict(options) ? options.skip_missing : options) ?? false);
    return (isDict(value) ? Object.values(value) : itemsOf(value)).flatMap((item) => {
      const found = attributeIn(item, isList(name) ? name.join('.') : name);
      return found instanceof Undefined && skipMissing ? [] : itemsOf(found).map((element) => [item, element]);
    });
  },
};
