import type { ChangeFilter, HostName, MadeChange } from '@rolecall/protocol';
import type { Handlers } from '../contract/handler.ts';
import { nextTurn } from '../in-turns.ts';
import type { Reach } from '../query/reach.ts';
import { refuseUndecided } from '../query/refuse-undecided.ts';
import { extentsOf, hostsOfMade, latestMade, madeAmong, madeRow, type Wanted } from '../store/changes.ts';
import { findHost, listHosts } from '../store/hosts.ts';
import type { Parts } from './parts.ts';

/** So many changes are looked at in one turn. */
const AT_ONCE = 2_000;
/** Of so many the hosts are counted in one turn: there may be ten thousand of each. */
const COUNTED = 10;
/** So many hosts come with a change; the rest is asked for when somebody wants to see it. */
const NAMED = 20;

type Asked = Pick<Parts, 'database' | 'selectHosts'> & {
  /** The hosts that may or may not match an expression. */
  readonly undecidedHosts: (expression: string, reach?: Reach) => readonly HostName[];
};

/** The verbs about what applies changed. */
export const changeHandlers = (parts: Asked): Handlers<'changes.list' | 'changes.hosts'> => {
  const { database } = parts;
  return {
    'changes.list': async ({ before, most, each, like, ...filter }, { reach, signal }) => {
      const wanted = { ...wantedBy(parts, filter, reach), each, like };
      const heads = await newest(database, wanted, { before: before ?? latestMade(database) + 1, most, signal });
      return {
        changes: await withHosts(database, heads, wanted),
        next: heads.length < most ? null : (heads.at(-1) ?? null),
      };
    },
    'changes.hosts': ({ id, after, most, ...filter }, { reach }) => {
      const hosts = hostsOfMade(database, id, { ...wantedBy(parts, filter, reach), after, most });
      return { hosts: [...hosts], next: hosts.length < most ? null : (hosts.at(-1)?.host ?? null) };
    },
  };
};

async function withHosts(database: Parts['database'], heads: readonly number[], wanted: Wanted): Promise<MadeChange[]> {
  const changes: MadeChange[] = [];
  for (let i = 0; i < heads.length; i += COUNTED) {
    const some = heads.slice(i, i + COUNTED);
    const extents = extentsOf(database, some, wanted);
    for (const extent of some.flatMap((head) => extents.get(head) ?? [])) {
      const hosts = extent.versions > 1 ? [] : hostsOfMade(database, extent.id, { ...wanted, most: NAMED });
      changes.push({ ...madeRow(database, extent.id), ...extent, hosts: [...hosts] });
    }
    await nextTurn();
  }
  return changes;
}

/** A host that was there once may have left since: its name is no query. */
function wantedBy(
  { database, selectHosts, undecidedHosts }: Asked,
  { where, ...filter }: ChangeFilter,
  reach?: Reach,
): Wanted {
  if (where === undefined && reach === undefined) return filter;
  const hosts = where === undefined ? listHosts(database).map(({ name }) => name) : hostsBy(where);
  return { ...filter, hosts: hosts.filter((host) => reach?.has(host) ?? true) };

  function hostsBy(query: string): readonly string[] {
    if (findHost(database, query) !== undefined) return [query];
    refuseUndecided(query, undecidedHosts(query, reach));
    return selectHosts(query, undefined, reach);
  }
}

/** Goes back through the numbers until there are enough. */
async function newest(
  database: Parts['database'],
  wanted: Wanted,
  { before, most, signal }: { readonly before: number; readonly most: number; readonly signal: AbortSignal },
): Promise<readonly number[]> {
  const heads: number[] = [];
  for (let end = before; end > 1 && heads.length < most && !signal.aborted; end -= AT_ONCE) {
    heads.push(...madeAmong(database, wanted, { from: end - AT_ONCE, before: end, most: most - heads.length }));
    await nextTurn();
  }
  return heads;
}
