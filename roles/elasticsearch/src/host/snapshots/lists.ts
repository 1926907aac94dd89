const MAX_NAMED = 10;

export const abbreviate = (names: readonly string[]): string =>
  names.slice(0, MAX_NAMED).join(', ') + (names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '');

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

export const sortedUnique = (names: readonly string[]): readonly string[] => [...new Set(names)].sort();

export const keysWhere = <T>(
  map: ReadonlyMap<string, T>,
  matches: (value: T, key: string) => unknown,
): readonly string[] => [...map].filter(([key, value]) => matches(value, key)).map(([key]) => key);
