import type { HostName, Json } from '@rolecall/protocol';
import { begins, concerns, isBeginning, isNews } from '../facts/difference.ts';
import { inTurns, nextTurn } from '../in-turns.ts';
import type { Database } from '../store/database.ts';
import { changesOf, type StoredChange, wholeSince } from '../store/fact-history.ts';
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
  selected,
  viewHosts,
} from './select.ts';

/** Hosts that are looked at in one turn: so few that nothing is read of the others. */
const AT_ONCE = 100;
/** More than the groups that a host may begin to tell. */
const MOST_BEGINNINGS = 1_000;

export interface PastRow {
  readonly host: HostName;
  readonly values: { readonly [path: string]: Json };
}

/** What was found, and of how many hosts nobody can say. */
export interface Found<Row> {
  readonly hosts: Row[];
  readonly unknown: number;
}

interface Asked {
  readonly where: string;
  readonly select: readonly string[];
  /** Hosts outside are as if they were not there. */
  readonly reach?: Reach | undefined;
}

const valuesOf = (view: HostView, select: readonly string[]): PastRow['values'] =>
  Object.fromEntries(select.map((path) => [path, selected(view, path)]));

/**
 * The hosts that fitted a query at a time, with what they said then. Which hosts there are, their labels and roles are those of now.
 * @throws QueryError
 */
export async function selectAt(
  database: Database,
  isLinked: IsLinked,
  { where, select, at, reach }: Asked & { readonly at: number },
): Promise<Found<PastRow>> {
  const expression = checkedQuery(where);
  const paths = [...namedPaths(expression), ...select];
  for (const path of paths) checkHistory(path, where);
  const facts = paths.filter(hasHistory);
  const hosts: PastRow[] = [];
  let unknown = 0;
  const names = viewHosts(database, isLinked)
    .map(({ host }) => host.name)
    .filter((name) => reach?.has(name) ?? true);
  for (let from = 0; from < names.length; from += AT_ONCE) {
    // Read anew in each turn: what hosts say meanwhile is in their history, too.
    for (const now of viewHosts(database, isLinked, names.slice(from, from + AT_ONCE))) {
      if (now.host.revoked) continue;
      const past = new PastHost(database, now, at);
      const verdict = evaluate(expression, (path) => documentFor(past.view, path));
      if (verdict === undefined || (verdict && facts.some((path) => !past.isKnown(path)))) unknown++;
      else if (verdict === true) hosts.push({ host: now.host.name, values: valuesOf(past.view, select) });
    }
    await nextTurn();
  }
  return { hosts, unknown };
}

/**
 * The hosts that fit now and on which a fact changed since a time that the query or `about` names: any, where they name none.
 * @throws QueryError
 */
export async function selectChanged(
  database: Database,
  isLinked: IsLinked,
  { where, select, about, since, reach }: Asked & { readonly about: readonly string[]; readonly since: number },
): Promise<Found<PastRow & { readonly changed: number }>> {
  const paths = [...namedPaths(checkedQuery(where)), ...about].filter(hasHistory);
  const { fitting, unknown } = classifyHosts(database, isLinked, where, reach);
  const looked = await inTurns(fitting, (view) => {
    const { name } = view.host;
    const changes = changesAbout(database, name, since, paths);
    const last = Math.max(...changes.filter(isNews).map(({ at }) => at));
    if (last > 0) return { host: name, changed: last, values: valuesOf(view, select) };
    const isWhole = since >= wholeSince(database, name);
    const isNew = changes.some((change) => isBeginning(change) || paths.some((path) => begins(change, path)));
    return isWhole && !isNew && view.plain('hostname') !== undefined ? 'unchanged' : 'unknown';
  });
  const hosts = looked.filter((one) => typeof one === 'object');
  return { hosts, unknown: unknown.length + looked.filter((one) => one === 'unknown').length };
}

function changesAbout(
  database: Database,
  host: string,
  after: number,
  paths: readonly string[],
): readonly StoredChange[] {
  if (paths.length === 0) return changesOf(database, host, { after, most: MOST_BEGINNINGS });
  return paths.flatMap((path) => changesOf(database, host, { after, path }).filter((change) => concerns(change, path)));
}
