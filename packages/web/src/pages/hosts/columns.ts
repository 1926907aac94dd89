import type { HostWithValues, Json } from '@rolecall/protocol';
import { isUnknown } from '@rolecall/protocol/fact-text';
import { diskTotalOf, factOf } from './host-facts.ts';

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
  /** The fact that the column shows, which determines its unit. */
  readonly path?: string;
  /** Whether it adds up the fact's values, and so does not show the fact itself. */
  readonly isTotal?: true;
  /** Minimum width in pixels. */
  readonly width: number;
}

const factColumn = (path: string): Column => ({
  // `agent` is both a group of facts and a built-in column.
  key: path === 'agent' ? 'facts.agent' : path,
  title: path,
  path,
  valueOf: (host) => factOf(host, path),
  width: Math.min(280, Math.max(130, path.length * 8 + 40)),
});

const NAME: Column = { key: 'name', title: 'Name', valueOf: ({ name }) => name, width: 140 };

/** The built-in columns that can be hidden. */
export const STANDARD_COLUMNS: readonly Column[] = [
  { key: 'state', title: 'State', valueOf: stateOf, width: 190 },
  { ...factColumn('cpu.count'), key: 'cpus', title: 'CPUs', width: 88 },
  { ...factColumn('mem.total'), key: 'memory', title: 'Memory', width: 98 },
  { key: 'disk', title: 'Disk', path: 'disks.size', isTotal: true, valueOf: diskTotalOf, width: 92 },
  { key: 'system', title: 'System', valueOf: ({ os }) => os, width: 180 },
  { key: 'labels', title: 'Labels', valueOf: ({ labels }) => labelsText(labels), width: 130 },
  { key: 'agent', title: 'Agent', valueOf: ({ agent }) => agent, width: 115 },
  { key: 'seen', title: 'Last seen', valueOf: ({ lastSeen }) => lastSeen, isTime: true, width: 110 },
  {
    key: 'certificate',
    title: 'Certificate expires',
    valueOf: ({ certificateEnd }) => certificateEnd,
    isTime: true,
    width: 165,
  },
];

/** Returns the standard column that already shows a fact. */
export const standardColumnFor = (fact: string): Column | undefined =>
  STANDARD_COLUMNS.find(({ path, isTotal }) => path === fact && !isTotal);

/** Returns the columns to show. The facts follow the name, so that they are visible without scrolling. */
export function columnsWith(paths: readonly string[], hidden: readonly string[] = []): readonly Column[] {
  const needed = paths.map(standardColumnFor);
  return [
    NAME,
    ...[...new Set(paths)].filter((path) => standardColumnFor(path) === undefined).map(factColumn),
    ...STANDARD_COLUMNS.filter((column) => !hidden.includes(column.key) || needed.includes(column)),
  ];
}

/** Natural order: `db-2` sorts before `db-10`. */
const { compare } = new Intl.Collator('en', { numeric: true });

/** Sorts hosts by a column, descending if the key starts with `-`. Hosts without a known value always come last. */
export function sorted(
  hosts: readonly HostWithValues[],
  columns: readonly Column[],
  sort: string,
): readonly HostWithValues[] {
  const isDescending = sort.startsWith('-');
  const column = columns.find(({ key }) => key === (isDescending ? sort.slice(1) : sort)) ?? columns[0];
  const keyed = hosts.map((host) => ({ host, value: sortKeyOf(column?.valueOf(host) ?? null) }));
  const direction = isDescending ? -1 : 1;
  return keyed
    .sort((a, b) => compareValues(a.value, b.value, direction) || compare(a.host.name, b.host.name))
    .map(({ host }) => host);
}

/** A list of numbers, such as the sizes of disks, sorts by its largest. */
function sortKeyOf(value: Json): string | number | null {
  const known = (Array.isArray(value) ? value : [value]).filter((item) => item !== null && !isUnknown(item));
  if (known.length === 0) return null;
  return known.every((item) => typeof item === 'number') ? Math.max(...known) : textOf(value);
}

function compareValues(a: Json, b: Json, direction: number): number {
  if (a === null || b === null) return Number(a === null) - Number(b === null);
  if (typeof a === 'number' && typeof b === 'number') return direction * (a - b);
  return direction * compare(textOf(a), textOf(b));
}

export function textOf(value: Json): string {
  if (isUnknown(value)) return 'unknown';
  return value === null ? '' : typeof value === 'string' ? value : JSON.stringify(value);
}
