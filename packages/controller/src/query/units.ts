type Factors = Readonly<Record<string, number>>;

const prefixes = (suffix: string, base: number): Factors =>
  Object.fromEntries([...'kmgtp'].map((prefix, index) => [`${prefix}${suffix}`, base ** (index + 1)]));

const named = (factor: number, ...names: readonly string[]): Factors =>
  Object.fromEntries(names.map((name) => [name, factor]));

/** Unit multipliers for each fact type. Keys are lowercase. */
const FACTORS = {
  /** In bytes. `kB` is decimal and `KiB` is binary (IEC 80000-13). A bare `K` is binary, as in Linux tools. */
  size: { '': 1, b: 1, ...prefixes('b', 1000), ...prefixes('ib', 1024), ...prefixes('i', 1024), ...prefixes('', 1024) },
  /** In milliseconds. */
  duration: {
    ...named(1, '', 'ms'),
    ...named(1_000, 's', 'sec', 'second', 'seconds'),
    ...named(60_000, 'm', 'min', 'minute', 'minutes'),
    ...named(3_600_000, 'h', 'hour', 'hours'),
    ...named(86_400_000, 'd', 'day', 'days'),
    ...named(604_800_000, 'w', 'week', 'weeks'),
  },
  /** In Mbit/s, as the kernel reports it. */
  speed: { ...named(1, '', 'm', 'mbit', 'mbit/s', 'mbps'), ...named(1_000, 'g', 'gbit', 'gbit/s', 'gbps') },
  number: { '': 1 },
} satisfies Record<string, Factors>;

export type Quantity = keyof typeof FACTORS;

/** Converts a quantity to the type's base unit. Returns undefined if it is not valid for that type. */
export function amountOf(text: string, type: Quantity): number | undefined {
  const [, amount, unit = ''] = /^(-?(?:\d{1,15}(?:\.\d{1,9})?|\.\d{1,9})) ?([A-Za-z/]{0,7})$/.exec(text) ?? [];
  // `M` is ambiguous: it could mean months.
  if (amount === undefined || (type === 'duration' && unit === 'M')) return undefined;
  const factors: Factors = FACTORS[type];
  const key = unit.toLowerCase();
  return Object.hasOwn(factors, key) ? Number(amount) * (factors[key] as number) : undefined;
}

/** Parses the common spellings of a boolean as 1 or 0. */
export function truthOf(text: string): number | undefined {
  if (/^(true|yes|on|1)$/i.test(text)) return 1;
  return /^(false|no|off|0)$/i.test(text) ? 0 : undefined;
}

/** Returns true for a number with any of the known units. */
export const isQuantity = (text: string): boolean =>
  (['size', 'duration', 'speed'] as const).some((type) => amountOf(text, type) !== undefined);
