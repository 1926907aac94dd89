import type { Change } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { withoutOwnNames } from '@rolecall/protocol/own-names';
import type { Style } from './style.ts';

/** The formatted text of one change on one host. */
export interface ChangeText {
  /** Headline, such as `~ file /etc/motd  site.ts:7:3`. */
  readonly head: string;
  readonly reason?: string | undefined;
  /** Differences by property. The values may vary between hosts. */
  readonly details: readonly { readonly property: string; readonly lines: readonly string[] }[];
}

/** All changes of one use on one host. */
export interface HostChanges {
  readonly use: string;
  readonly host: string;
  readonly changes: readonly ChangeText[];
}

/** Formatting options for change blocks. */
export interface BlockStyle {
  readonly style: Style;
  /** Whether to show all details, without truncation. */
  readonly diff: boolean;
  /** Removes what must not be shown from a change. Folds and the summary are derived before that. */
  readonly redact?: (change: Change) => Change;
}

/** Number of distinct values to show for a property that varies between hosts. */
const MAX_DISTINCT_VALUES = 3;

/** A host's changes, with an id for each. The same change has the same id on every host. */
interface Listed extends HostChanges {
  readonly ids: readonly string[];
}

/**
 * Formats one block per group of hosts with similar changes. Changes that apply to only some of the hosts are
 * annotated, as in `(only db-1)`.
 */
export const changeBlocks = (hosts: readonly HostChanges[], options: BlockStyle, more = ''): readonly string[] =>
  groupSimilar(withChangeIds(hosts)).flatMap((block) => [
    `${options.style.bold(`${block[0]?.use}@${namesOf(block, options)}`)}${more}`,
    ...mergedOrder(block).flatMap((id) => changeLines(id, block, options)),
  ]);

const namesOf = (hosts: readonly { readonly host: string }[], { diff }: BlockStyle): string =>
  foldNames(
    hosts.map(({ host }) => host),
    diff ? Number.POSITIVE_INFINITY : undefined,
  );

function withChangeIds(hosts: readonly HostChanges[]): readonly Listed[] {
  const texts = withoutOwnNames(
    hosts.flatMap(({ host, changes }) => changes.map(({ head }) => ({ host, text: head }))),
  ).values();
  return hosts.map((entry) => ({ ...entry, ids: entry.changes.map(() => texts.next().value ?? '') }));
}

/** Groups hosts that have at least half of their changes in common. */
function groupSimilar(hosts: readonly Listed[]): readonly (readonly Listed[])[] {
  const blocks: { readonly ids: ReadonlySet<string>; readonly hosts: Listed[] }[] = [];
  for (const same of Map.groupBy(hosts, ({ ids }) => JSON.stringify(ids)).values()) {
    const ids = new Set(same[0]?.ids);
    const similar = blocks.find((block) => sharedBy(ids, block.ids) * 2 >= Math.max(ids.size, block.ids.size));
    if (similar === undefined) blocks.push({ ids, hosts: same });
    else similar.hosts.push(...same);
  }
  return blocks.map((block) => block.hosts);
}

const sharedBy = (a: ReadonlySet<string>, b: ReadonlySet<string>): number => [...a].filter((id) => b.has(id)).length;

/** Merges the hosts' change ids into one list that preserves each host's order. */
function mergedOrder(hosts: readonly Listed[]): readonly string[] {
  const order: string[] = [];
  for (const ids of new Map(hosts.map((host) => [JSON.stringify(host.ids), host.ids])).values()) {
    let position = 0;
    for (const id of ids) {
      const known = order.indexOf(id);
      if (known < 0) order.splice(position++, 0, id);
      else position = known + 1;
    }
  }
  return order;
}

/** One host's value for a property of a change. */
interface Value {
  readonly host: string;
  readonly property: string;
  readonly lines: readonly string[];
}

function changeLines(id: string, block: readonly Listed[], options: BlockStyle): readonly string[] {
  const affected = block.flatMap(({ host, ids, changes }) =>
    changes.filter((_, i) => ids[i] === id).map((change) => ({ host, ...change })),
  );
  const reasons: readonly Value[] = affected.flatMap(({ host, reason }) =>
    reason === undefined ? [] : [{ host, property: 'why', lines: [`(${reason})`] }],
  );
  const [same = [], ...others] = sameValues(reasons);
  const isOnce = others.length === 0 && same.length === affected.length;
  const head = `  ${id}${isOnce ? `  ${same[0]?.lines.join()}` : ''}${affected.length === block.length ? '' : onlyOn(affected, options)}`;
  const details = affected.flatMap(({ host, details }) => details.map((detail): Value => ({ host, ...detail })));
  return [
    head,
    ...[...(isOnce ? [] : [reasons]), ...Map.groupBy(details, ({ property }) => property).values()]
      .flatMap((values) => valueLines(values, affected.length, options))
      .map((line) => `      ${line}`),
  ];
}

const onlyOn = (hosts: readonly { readonly host: string }[], options: BlockStyle): string =>
  options.style.cyan(`  (only ${namesOf(hosts, options)})`);

/** Groups values that are identical apart from their own host's name. */
function sameValues(values: readonly Value[]): readonly (readonly Value[])[] {
  const texts = withoutOwnNames(values.map(({ host, lines }) => ({ host, text: lines.join('\n') })));
  const normalized = values.map((value, i) => ({ ...value, lines: (texts[i] ?? '').split('\n') }));
  return [...Map.groupBy(normalized, ({ lines }) => lines.join('\n')).values()];
}

/** Formats a property once if all hosts agree. Otherwise formats each value with the hosts that have it. */
function valueLines(values: readonly Value[], all: number, options: BlockStyle): readonly string[] {
  const groups = sameValues(values);
  const shown =
    options.diff || groups.length <= MAX_DISTINCT_VALUES + 1 ? groups : groups.slice(0, MAX_DISTINCT_VALUES);
  const more = groups.slice(shown.length);
  const lines = shown.flatMap((same) => {
    const [first = '', ...others] = same[0]?.lines ?? [];
    return [`${first}${same.length === all ? '' : onlyOn(same, options)}`, ...others];
  });
  if (more.length === 0) return lines;
  return [
    ...lines,
    `${values[0]?.property}: ${more.length} more values on ${namesOf(more.flat(), options)} (use --diff to show)`,
  ];
}
