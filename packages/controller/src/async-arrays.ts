// These start all callbacks at once, so that their store lookups are combined into one query.

type Callback<T, R> = (item: T, index: number) => R | Promise<R>;

export const flatMapAsync = async <T, R>(items: readonly T[], map: Callback<T, R>): Promise<FlatArray<R[], 1>[]> =>
  ((await Promise.all(items.map(map))) as R[]).flat();

export async function filterAsync<T>(items: readonly T[], predicate: Callback<T, unknown>): Promise<T[]> {
  const matches = await Promise.all(items.map(predicate));
  return items.filter((_, index) => matches[index]);
}

export const findAsync = async <T>(items: readonly T[], predicate: Callback<T, unknown>): Promise<T | undefined> =>
  (await filterAsync(items, predicate))[0];

export const someAsync = async <T>(items: readonly T[], predicate: Callback<T, unknown>): Promise<boolean> =>
  (await Promise.all(items.map(predicate))).some(Boolean);

export const everyAsync = async <T>(items: readonly T[], predicate: Callback<T, unknown>): Promise<boolean> =>
  (await Promise.all(items.map(predicate))).every(Boolean);

export async function groupByAsync<T, K>(items: readonly T[], keyOf: Callback<T, K>): Promise<Map<K, T[]>> {
  const keys = await Promise.all(items.map(keyOf));
  return Map.groupBy(items, (_, index) => keys[index] as K);
}
