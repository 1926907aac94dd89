/** Returns a map entry, computing it on first use. Cache promises, so that concurrent callers share one read. */
export function cached<Key, Value>(cache: Map<Key, Value>, key: Key, compute: () => Value): Value {
  const value = cache.get(key) ?? compute();
  cache.set(key, value);
  return value;
}
