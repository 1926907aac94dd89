import type { HostName, Json } from '@rolecall/protocol';
import type { Database } from '../store/core/database.ts';
import { begins, concerns, isBeginning, isRealChange } from '../store/fact-values/difference.ts';
import {
  changesByHost,
  changesOf,
  historyCompleteSince,
  lastBatches,
  type StoredChange,
} from '../store/facts/fact-history.ts';
import { listHosts } from '../store/hosts/hosts.ts';
import { nextTurn } from '../time-slicing.ts';
import { evaluate } from './evaluate.ts';
import { checkHistory, hasHistory, namedPaths } from './named-paths.ts';
import { PastHost } from './past-host.ts';
import type { Reach } from './reach.ts';
import {
  checkedQuery,
  classifyHosts,
  documentFor,
  type HostView,
  type IsLinked,
  loadPaths,
  pathsIn,
  selected,
  viewHosts,
} from './select.ts';

/** Hosts per event-loop turn. */
const BATCH_SIZE = 250;
/** A host that reports a change during each of this many reads counts as unknown. */
const MAX_ATTEMPTS = 3;
/** Exceeds the number of fact groups, each of which has one first-report entry. */
const MAX_FIRST_REPORTS = 1_000;

export interface PastRow {
  readonly host: HostName;
  readonly values: { readonly [path: string]: Json };
}

/** The matching hosts, and the number of hosts for which the result is unknown. */
export interface Found<Row> {
  readonly hosts: Row[];
  readonly unknown: number;
}

interface PastQuery {
  readonly where: string;
  readonly select: readonly string[];
  /** Hosts outside this scope are treated as nonexistent. */
  readonly reach?: Reach | undefined;
}

const valuesOf = (view: HostView, select: readonly string[]): PastRow['values'] =>
  Object.fromEntries(select.map((path) => [path, selected(view, path)]));

/**
 * Returns the hosts that matched a query at a past time, with their values at that time. The host list, labels and
 * roles are always the current ones.
 * @throws QueryError
 */
export async function selectAt(
  database: Database,
  isLinked: IsLinked,
  { where, select, at, reach }: PastQuery & { readonly at: number },
): Promise<Found<PastRow>> {
  const expression = checkedQuery(where);
  const paths = [...namedPaths(expression), ...select];
  for (const path of paths) checkHistory(path, where);
  const facts = paths.filter(hasHistory);
  const hosts: PastRow[] = [];
  let unknown = 0;
  const names = listHosts(database)
    .filter(({ name, revoked }) => !revoked && (reach?.has(name) ?? true))
    .map(({ name }) => name);
  for (let from = 0; from < names.length; from += BATCH_SIZE) {
    const pending = new Set(names.slice(from, from + BATCH_SIZE));
    for (let attempt = 0; attempt < MAX_ATTEMPTS && pending.size > 0; attempt++) {
      const views = await viewHosts(database, isLinked, [...pending]);
      for (const past of await PastHost.load(database, views, [...pathsIn(expression), ...select], at)) {
        const { name } = past.view.host;
        pending.delete(name);
        const verdict = evaluate(expression, (path) => documentFor(past.view, path));
        if (verdict === undefined || (verdict && facts.some((path) => !past.isKnown(path)))) unknown++;
        else if (verdict) hosts.push({ host: name, values: valuesOf(past.view, select) });
      }
    }
    unknown += pending.size;
    await nextTurn();
  }
  return { hosts: hosts.sort((a, b) => (a.host < b.host ? -1 : 1)), unknown };
}

/**
 * Returns the currently matching hosts on which a fact has changed since the given time. Only facts named in the query
 * or in `about` count, or all facts if none is named.
 * @throws QueryError
 */
export async function selectChanged(
  database: Database,
  isLinked: IsLinked,
  { where, select, about, since, reach }: PastQuery & { readonly about: readonly string[]; readonly since: number },
): Promise<Found<PastRow & { readonly changed: number }>> {
  const paths = [...namedPaths(checkedQuery(where)), ...about].filter(hasHistory);
  const { fitting, unknown } = await classifyHosts(database, isLinked, where, reach);
  await loadPaths(fitting, ['hostname', ...select]);
  const classify = async (view: HostView, changes: readonly StoredChange[]) => {
    const { name } = view.host;
    const last = Math.max(...changes.filter(isRealChange).map(({ at }) => at));
    if (last > 0) return { host: name, changed: last, values: valuesOf(view, select) };
    const hasFullHistory = since >= (await historyCompleteSince(database, name));
    const isNew = changes.some((change) => isBeginning(change) || paths.some((path) => begins(change, path)));
    return hasFullHistory && !isNew && view.plain('hostname') !== undefined ? 'unchanged' : 'unknown';
  };
  const results: Awaited<ReturnType<typeof classify>>[] = [];
  for (let from = 0; from < fitting.length; from += BATCH_SIZE) {
    const views = fitting.slice(from, from + BATCH_SIZE);
    const names = views.map(({ host }) => host.name);
    const changes = await changesAbout(database, names, since, paths);
    results.push(...(await Promise.all(views.map((view) => classify(view, changes.get(view.host.name) ?? [])))));
    await nextTurn();
  }
  const hosts = results.filter((result) => typeof result === 'object');
  return { hosts, unknown: unknown.length + results.filter((result) => result === 'unknown').length };
}

async function changesAbout(
  database: Database,
  hosts: readonly string[],
  after: number,
  paths: readonly string[],
): Promise<ReadonlyMap<string, readonly StoredChange[]>> {
  if (paths.length === 0) {
    const changed = [...(await lastBatches(database, hosts, after)).keys()];
    const filter = { after, most: MAX_FIRST_REPORTS };
    return new Map(
      await Promise.all(changed.map(async (host) => [host, await changesOf(database, host, filter)] as const)),
    );
  }
  const found = new Map<string, readonly StoredChange[]>();
  for (const path of paths) {
    for (const [host, changes] of await changesByHost(database, hosts, { after, path }))
      found.set(host, [...(found.get(host) ?? []), ...changes.filter((change) => concerns(change, path))]);
  }
  return found;
}
