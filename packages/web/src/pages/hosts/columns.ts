import type { HostWithValues, Json } from '@rolecall/protocol';

/** Returns the label for a host's problem if it has one, and otherwise for its connection. */
export function stateOf({
  revoked,
  linked,
  lastSeen,
  health,
}: Pick<HostWithValues, 'revoked' | 'linked' | 'lastSeen' | 'health'>) {
  if (revoked) return 'revoked';
  if (health === 'failed' || health === 'drifted' || health === 'unknown') return health;
  if (linked) return 'connected';
  return lastSeen === null ? 'never connected' : 'offline';
}

export const labelsText = (labels: Readonly<Record<string, string>>): string =>
  Object.entries(labels)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');

/** Returns a host's raw value in a column, for sorting and export. */
type ValueOf = (host: HostWithValues) => Json;

export interface Column {
  /** Identifier used in the URL. */
  readonly key: string;
  readonly title: string;
  readonly valueOf: ValueOf;
  /** Whether the value is a timestamp, in milliseconds since the epoch. */
  readonly isTime?: true;
}

/** Columns that are always shown. */
const BUILT_IN: readonly Column[] = [
  { key: 'name', title: 'Name', valueOf: ({ name }) => name },
  { key: 'state', title: 'State', valueOf: stateOf },
  { key: 'labels', title: 'Labels', valueOf: ({ labels }) => labelsText(labels) },
  { key: 'system', title: 'System', valueOf: ({ os }) => os },
  { key: 'agent', title: 'Agent', valueOf: ({ agent }) => agent },
  { key: 'seen', title: 'Last seen', valueOf: ({ lastSeen }) => lastSeen, isTime: true },
  { key: 'certificate', title: 'Certificate expires', valueOf: ({ certificateEnd }) => certificateEnd, isTime: true },
];

/** Number of built-in columns. */
export const BUILT_IN_COLUMN_COUNT = BUILT_IN.length;

export const columnsWith = (paths: readonly string[]): readonly Column[] => [
  ...BUILT_IN,
  ...paths.map((path) => ({ key: path, title: path, valueOf: ({ values }: HostWithValues) => values[path] ?? null })),
];

/** Natural order: `db-2` sorts before `db-10`. */
const { compare } = new Intl.Collator('en', { numeric: true });

/** Sorts hosts by a column, descending if the key starts with `-`. Hosts without a value always come last. */
export function sorted(
  hosts: readonly HostWithValues[],
  columns: readonly Column[],
  sort: string,
): readonly HostWithValues[] {
  const isDescending = sort.startsWith('-');
  const column = columns.find(({ key }) => key === (isDescending ? sort.slice(1) : sort)) ?? columns[0];
  const keyed = hosts.map((host) => ({ host, value: column?.valueOf(host) ?? null }));
  const direction = isDescending ? -1 : 1;
  return keyed
    .sort((a, b) => compareValues(a.value, b.value, direction) || compare(a.host.name, b.host.name))
    .map(({ host }) => host);
}

function compareValues(a: Json, b: Json, direction: number): number {
  if (a === null || b === null) return Number(a === null) - Number(b === null);
  if (typeof a === 'number' && typeof b === 'number') return direction * (a - b);
  return direction * compare(textOf(a), textOf(b));
}

export const textOf = (value: Json): string =>
  value === null ? '' : typeof value === 'string' ? value : JSON.stringify(value);
