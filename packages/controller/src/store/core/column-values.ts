const clamp = (value: number): number => Math.max(Number.MIN_SAFE_INTEGER, Math.min(value, Number.MAX_SAFE_INTEGER));

// PostgreSQL rejects a fractional or infinite parameter that is compared with an integer column.

/** Returns the integer bound that is equivalent for `>` and `<=`. */
export const roundDown = (bound: number): number => clamp(Math.floor(bound));

/** Returns the integer bound that is equivalent for `<` and `>=`. */
export const roundUp = (bound: number): number => clamp(Math.ceil(bound));

/** Serializes a value for a JSON column that is NULL if the value is omitted. */
export const jsonOrNull = (value: unknown): string | null => (value === undefined ? null : JSON.stringify(value));

/** Parses a JSON column. Returns undefined if it is NULL, or if there is no row. */
export const parseColumn = <T>(text: string | null | undefined): T | undefined =>
  typeof text === 'string' ? (JSON.parse(text) as T) : undefined;
