/** JSON with the keys of every object in order: equal values give equal texts, whatever made them. */
export function canonical(value: unknown): string {
  // A replacer would take JSON.stringify off its fast path.
  return JSON.stringify(sorted(value));
}

function sorted(given: unknown): unknown {
  const value = hasToJson(given) ? given.toJSON() : given;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(sorted);
  // Without a prototype `__proto__` is a key like any other, but such an object is slower.
  const result: Record<string, unknown> = Object.hasOwn(value, '__proto__') ? Object.create(null) : {};
  for (const key of Object.keys(value).sort()) result[key] = sorted((value as Record<string, unknown>)[key]);
  return result;
}

const hasToJson = (value: unknown): value is { toJSON(): unknown } =>
  typeof value === 'object' && value !== null && 'toJSON' in value && typeof value.toJSON === 'function';
