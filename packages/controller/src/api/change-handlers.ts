import type { ChangeFilter, HostName, MadeChange } from '@rolecall/protocol';
import type { Handlers } from '../contract/handler.ts';
import type { Reach } from '../query/reach.ts';
import { refuseUndecided } from '../query/refuse-undecided.ts';
import {
  appliedChangeRow,
  changeGroupSummaries,
  findChangeIds,
  hostsOfChange,
  latestChangeId,
  type Wanted,
} from '../store/changes/changes.ts';
import { findHost, listHosts } from '../store/hosts/hosts.ts';
import { nextTurn } from '../time-slicing.ts';
import type { Parts } from './parts.ts';

/** Number of changes to scan per event-loop turn. */
const SCAN_BATCH_SIZE = 2_000;
/** Number of changes whose hosts are counted per event-loop turn. A single change can affect 10,000 hosts. */
const COUNT_BATCH_SIZE = 10;
/** Maximum number of hosts returned with a change. Clients fetch the rest on demand. */
const MAX_INLINE_HOSTS = 20;

type HandlerDeps = Pick<Parts, 'database' | 'selectHosts'> & {
  /** Returns the hosts for which it is unknown whether they match the expression. */
  readonly undecidedHosts: (expression: string, reach?: Reach) => Promise<readonly HostName[]>;
};

/** API methods for the history of applied changes. */
export const changeHandlers = (parts: HandlerDeps): Handlers<'changes.list' | 'changes.hosts'> => {
  const { database } = parts;
  return {
    'changes.list': async ({ before, most, each, like, ...filter }, { reach, signal }) => {
      const criteria = { ...(await resolveFilter(parts, filter, reach)), each, like };
      const heads = await findNewest(database, criteria, {
        before: before ?? (await latestChangeId(database)) + 1,
        most,
        signal,
      });
      return {
        changes: await withHosts(database, heads, criteria),
        next: heads.length < most ? null : (heads.at(-1) ?? null),
      };
    },
    'changes.hosts': async ({ id, after, most, ...filter }, { reach }) => {
      const hosts = await hostsOfChange(database, id, { ...(await resolveFilter(parts, filter, reach)), after, most });
      return { hosts: [...hosts], next: hosts.length < most ? null : (hosts.at(-1)?.host ?? null) };
    },
  };
};

async function withHosts(
  database: Parts['database'],
  heads: readonly number[],
  criteria: Wanted,
): Promise<MadeChange[]> {
  const changes: MadeChange[] = [];
  for (let i = 0; i < heads.length; i += COUNT_BATCH_SIZE) {
    const batch = heads.slice(i, i + COUNT_BATCH_SIZE);
    const extents = await changeGroupSummaries(database, batch, criteria);
    for (const extent of batch.flatMap((head) => extents.get(head) ?? [])) {
      const hosts =
        extent.versions > 1 ? [] : await hostsOfChange(database, extent.id, { ...criteria, most: MAX_INLINE_HOSTS });
      changes.push({ ...(await appliedChangeRow(database, extent.id)), ...extent, hosts: [...hosts] });
    }
    await nextTurn();
  }
  return changes;
}

/**
 * Resolves the filter's `where` to a list of hosts. A known host name is taken literally, because a query would not
 * match a host that has since been removed.
 */
async function resolveFilter(
  { database, selectHosts, undecidedHosts }: HandlerDeps,
  { where, ...filter }: ChangeFilter,
  reach?: Reach,
): Promise<Wanted> {
  if (where === undefined && reach === undefined) return filter;
  const hosts = where === undefined ? listHosts(database).map(({ name }) => name) : await resolveHosts(where);
  return { ...filter, hosts: hosts.filter((host) => reach?.has(host) ?? true) };

  async function resolveHosts(query: string): Promise<readonly string[]> {
    if (findHost(database, query) !== undefined) return [query];
    refuseUndecided(query, await undecidedHosts(query, reach));
    return selectHosts(query, undefined, reach);
  }
}

/** Scans backwards by change id until it has found `most` matching changes. */
async function findNewest(
  database: Parts['database'],
  criteria: Wanted,
  { before, most, signal }: { readonly before: number; readonly most: number; readonly signal: AbortSignal },
): Promise<readonly number[]> {
  const heads: number[] = [];
  for (let end = before; end > 1 && heads.length < most && !signal.aborted; end -= SCAN_BATCH_SIZE) {
    heads.push(
      ...(await findChangeIds(database, criteria, {
        from: end - SCAN_BATCH_SIZE,
        before: end,
        most: most - heads.length,
      })),
    );
    await nextTurn();
  }
  return heads;
}
