import { RoleError } from '@rolecall/roles';
import { joined } from './handlers.ts';
import { withHostTasks, withIds } from './host-task/items.ts';
import { type HostContext, playHosts } from './host-variables.ts';
import { type Item, idOf, isNamed, type Place } from './items.ts';
import { type Delegation, ownPart } from './parts.ts';
import { rejectProcedures } from './procedures.ts';

/** The properties of an `AnsiblePlay` that decide where its items go. */
interface PlayLayout {
  readonly name: string;
  readonly delegations?: readonly Delegation[];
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
    const delegation = play.delegations?.[(part - 1) / 2];
    if (delegate === undefined || delegation?.hosts.includes(rolecallName(delegate, context))) continue;
    throw new RoleError(
      'bad_params',
      `the task is delegated to ${delegate}: add that host to the play's \`delegations\``,
      { at },
    );
  }
}

/**
 * Returns the items that one part of a play declares on a host.
 * @param itemsOf evaluates the play for one of its hosts
 */
export function playItems(
  play: PlayLayout,
  itemsOf: (host: string) => readonly Item[],
  context: HostContext,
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
  if (part % 2 === 1) {
    if (!play.delegations?.[(part - 1) / 2]?.hosts.includes(host.name)) return [];
    const isHere = (item: Item) => item.part === part && rolecallName(item.delegate ?? '', context) === host.name;
    const items = members.flatMap((member) => renamed(itemsOf(member).filter(isHere), (key) => `${key} for ${member}`));
    rejectProcedures(items);
    const results = { play: `${play.name}-part-${part}`, factsFrom: [], part: 0, isRead: false };
    return withHostTasks(prefixed(joined(items)), results, at);
  }
  if (!members.includes(host.name)) return [];
  const all = itemsOf(host.name);
  checkDelegates(all, play, context);
  const own = prefixed(all.filter(({ delegate }) => delegate === undefined));
  const earlier = Object.entries(play.factsFrom?.plays ?? {}).filter(([, hosts]) => hosts.includes(host.name));
  const isRead = play.sharesFacts === true || own.some(({ kind }) => kind === 'ansible.task');
  const results = { play: play.name, factsFrom: earlier.map(([name]) => name), part, isRead };
  return withHostTasks(play.delegations === undefined ? own : ownPart(own, part, play.name), results, at);
}
