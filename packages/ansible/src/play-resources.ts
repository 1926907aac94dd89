import { RoleError } from '@rolecall/roles';
import { joined } from './handlers.ts';
import { sealedResultsPath, transferItem, withHostTasks, withIds } from './host-task/items.ts';
import { type HostContext, playHosts } from './host-variables.ts';
import { type Item, idOf, isNamed, type Place } from './items.ts';
import { type Divided, partsOf, relayed } from './parts.ts';
import { rejectProcedures } from './procedures.ts';

/** The properties of an `AnsiblePlay` that decide where its items go. */
interface PlayLayout extends Divided {
  readonly name: string;
  readonly prefixCommands?: boolean;
  readonly factsFrom?: { readonly plays: Readonly<Record<string, readonly string[]>> };
  readonly sharesFacts?: true;
}

function renamed(items: readonly Item[], rename: (key: string) => string): readonly Item[] {
  const keyOf = (item: Item): string => (isNamed(item) ? rename(item.key).slice(-200) : item.key);
  const ids = new Map(items.map((item) => [idOf(item), idOf({ kind: item.kind, key: keyOf(item) })]));
  return items.map((item) => ({ ...withIds(item, (id) => ids.get(id) ?? id), key: keyOf(item) }));
}

const rolecallName = (name: string, { params: { names = {} } }: HostContext): string =>
  Object.keys(names).find((ours) => names[ours] === name) ?? name;

/** Otherwise no host would declare the item. */
function checkDelegates(items: readonly Item[], play: PlayLayout, context: HostContext): void {
  for (const { delegate, part = 0, at } of items) {
    const delegation = partsOf(play)[part]?.delegation;
    if (delegate === undefined || delegation?.hosts.includes(rolecallName(delegate, context))) continue;
    throw new RoleError(
      'bad_params',
      `the task is delegated to ${delegate}: add that host to the play's \`delegations\``,
      { at },
    );
  }
}

/** Returns the items with which a host sends or receives the results of `run_once` tasks. */
function transfers(play: PlayLayout, { host, params, sealed = '' }: PartContext, at: Place): readonly Item[] {
  const key = String(params.resultsKey);
  return partsOf(play).flatMap(({ shares }, part, all) => {
    if (shares === undefined) return [];
    const { names, from } = shares;
    const isSender = from === host.name;
    // A delegate stores delegated results separately, so it must receive them too.
    const hasResults = isSender && all[part - 1]?.delegation === undefined;
    return [
      ...(isSender
        ? [transferItem(names, { send: { names, key, path: sealedResultsPath(play.name, part) } }, part - 1, at)]
        : []),
      ...(hasResults ? [] : [transferItem(names, { receive: { key, sealed } }, part, at)]),
    ];
  });
}

/** `sealed` holds the results that the current part passes on. */
export type PartContext = HostContext & { readonly sealed?: string | undefined };

/**
 * Returns the items that one part of a play declares on a host.
 * @param itemsOf evaluates the play for one of its hosts
 */
export function playItems(
  play: PlayLayout,
  itemsOf: (host: string) => readonly Item[],
  context: PartContext,
  at: Place,
): readonly Item[] {
  const {
    host,
    params: { part = 0 },
  } = context;
  const members = playHosts(context);
  // Two plays on one host cannot declare different commands under one name.
  const prefixed = (items: readonly Item[]) =>
    play.prefixCommands ? renamed(items, (key) => `${play.name}: ${key}`) : items;
  const parts = partsOf(play);
  const delegation = parts[part]?.delegation;
  const moved = transfers(play, context, at);
  if (delegation !== undefined) {
    if (!delegation.hosts.includes(host.name)) return [];
    const isHere = (item: Item) => item.part === part && rolecallName(item.delegate ?? '', context) === host.name;
    const items = members.flatMap((member) => renamed(itemsOf(member).filter(isHere), (key) => `${key} for ${member}`));
    rejectProcedures(items);
    const results = { play: `${play.name}-part-${part}`, factsFrom: [], isRead: false };
    return withHostTasks(prefixed([...joined(items), ...moved.filter((item) => item.part === part)]), results, at);
  }
  if (!members.includes(host.name)) return [];
  const all = itemsOf(host.name);
  checkDelegates(all, play, context);
  const own = prefixed([
    ...all.filter(({ delegate }) => delegate === undefined),
    ...moved.filter((item) => parts[item.part ?? 0]?.delegation === undefined),
  ]);
  const earlier = Object.entries(play.factsFrom?.plays ?? {}).filter(([, hosts]) => hosts.includes(host.name));
  const isRead = play.sharesFacts === true || own.some(({ kind }) => kind === 'ansible.task');
  const results = { play: play.name, factsFrom: earlier.map(([name]) => name), part, isRead };
  return withHostTasks(parts.length === 1 ? own : relayed(own, play.name), results, at);
}
