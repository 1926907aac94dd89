/** Index cache for each list. With 10,000 members, linear searches would take longer than the rest of the plan. */
const indexCache = new WeakMap<readonly Named[], ReadonlyMap<string, number>>();

type Named = string | { readonly name: string };

/** Returns the index of `host` in `list`, or -1 if it is missing. The list must never be mutated. */
export function indexOfHost(list: readonly Named[], host: string): number {
  const indexes =
    indexCache.get(list) ??
    new Map(list.map((entry, index) => [typeof entry === 'string' ? entry : entry.name, index]));
  indexCache.set(list, indexes);
  return indexes.get(host) ?? -1;
}
