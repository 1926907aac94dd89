import type { ChangedHost, Fault, HostName, MadeChange } from '@rolecall/protocol';
import { instanceId } from '@rolecall/protocol/id-parts';
import { type RawBuilder, type SqlBool, sql } from 'kysely';
import { roundDown, roundUp } from '../core/column-values.ts';
import type { Reader } from '../core/reader.ts';
import { allOf, containsIgnoringCase, isIn, startsWith, unindexed } from '../core/sql.ts';
import { inPages, numberFrom, pluck } from '../core/statements.ts';

export { type AppliedChange, recordAppliedChange } from './change-recording.ts';

/** Returns when a use, or any use if it is undefined, last changed a host, if that was after `since`. */
export async function lastChangeOf(
  { query }: Reader,
  use: string | undefined,
  host: HostName,
  since: number,
): Promise<number | undefined> {
  const row = await query
    .selectFrom('changed_host')
    .innerJoin('made_change', 'id', 'change')
    .select(({ fn }) => fn.max('at').as('at'))
    .where('host', '=', host)
    .where('at', '>', roundDown(since))
    .$if(use !== undefined, (changes) => changes.where('node', '=', use ?? ''))
    .executeTakeFirst();
  return row?.at ?? undefined;
}

/** Filter by host and time range. */
export interface HostTimeFilter {
  readonly hosts?: readonly string[] | undefined;
  readonly since?: number | undefined;
  readonly until?: number | undefined;
}

/** Filter for changes. Omitted fields match everything. */
export interface Wanted extends HostTimeFilter {
  readonly site?: string | undefined;
  readonly use?: string | undefined;
  /** A substring of `KIND KEY`. */
  readonly resource?: string | undefined;
  readonly corrects?: boolean | undefined;
  /** List each variant of a resource's change separately instead of grouping them. */
  readonly each?: boolean | undefined;
  /** List only the variants in the same group as the change with this id. */
  readonly like?: number | undefined;
}

/** Up to this many host names are looked up by index. For longer lists, the query scans the change's hosts instead. */
const MAX_HOST_LOOKUPS = 20;

const HOSTS_PER_PAGE = 200;

type Condition = RawBuilder<SqlBool>;

function hostFilters(reader: Reader, { hosts, since, until }: HostTimeFilter): Condition[] {
  const conditions: Condition[] = [];
  if (since !== undefined) conditions.push(sql`at >= ${roundUp(since)}`);
  if (until !== undefined) conditions.push(sql`at < ${roundUp(until)}`);
  if (hosts !== undefined)
    conditions.push(isIn(reader, hosts.length > MAX_HOST_LOOKUPS ? unindexed(reader, 'host') : 'host', hosts));
  return conditions;
}

/** Matches changes in the same group: same run, resource and action. The diff may vary between hosts. */
const SAME_GROUP = allOf(
  ['run', 'node', 'resource', 'action', 'outcome', 'corrects'].map(
    (column) => sql`${sql.id('kin', column)} = ${sql.id('made', column)}`,
  ),
);

const isGrouped = ({ each, like }: Wanted): boolean => each !== true && like === undefined;

const groupCondition = (wanted: Wanted): Condition => (isGrouped(wanted) ? SAME_GROUP : sql`kin.id = made.id`);

/** Returns conditions on the hosts and times of any change in the group. */
function groupFilters(reader: Reader, filter: HostTimeFilter): Condition[] {
  const conditions = hostFilters(reader, filter);
  if (filter.since !== undefined) conditions.push(sql`kin.last >= ${roundUp(filter.since)}`);
  if (filter.until !== undefined) conditions.push(sql`kin.first < ${roundUp(filter.until)}`);
  return conditions;
}

/** Returns the id of the latest change, or 0 if there is none. */
export const latestChangeId = ({ query }: Reader): Promise<number> =>
  numberFrom(query.selectFrom('made_change').select(({ fn }) => fn.max('id').as('value')));

/** Returns the ids of matching changes in an id range, newest first. Each group is represented by its first change. */
export function findChangeIds(
  reader: Reader,
  wanted: Wanted,
  { from, before, most }: { readonly from: number; readonly before: number; readonly most: number },
): Promise<readonly number[]> {
  const { site, use, resource, corrects, like, since, until } = wanted;
  const kin = reader.query.selectFrom('made_change as kin').select('kin.id');
  let select = reader.query
    .selectFrom('made_change as made')
    .innerJoin('run', 'run.id', 'made.run')
    .select('made.id')
    .where('made.id', '>=', roundUp(from))
    .where('made.id', '<', roundUp(before));
  // Cheap pre-filters, implied by the last condition.
  if (since !== undefined)
    select = select.where((eb) => eb('finished', 'is', null).or('finished', '>=', roundUp(since)));
  if (until !== undefined) select = select.where('started', '<', roundUp(until));

  if (corrects !== undefined) select = select.where('corrects', '=', Number(corrects));
  if (site !== undefined) select = select.where('site', '=', site);
  if (use !== undefined) select = select.where((eb) => eb('node', '=', use).or(startsWith('node', `${use}.`)));
  if (resource !== undefined) select = select.where(containsIgnoringCase(reader, 'resource', resource));
  if (like !== undefined)
    select = select.where(({ exists }) => exists(kin.where('kin.id', '=', like).where(SAME_GROUP)));
  if (isGrouped(wanted))
    select = select.where(({ not, exists, ref }) =>
      not(exists(kin.where(SAME_GROUP).where('kin.id', '<', ref('made.id')))),
    );
  const filters = groupFilters(reader, wanted);
  if (filters.length > 0) {
    const hosts = kin.crossJoin('changed_host').whereRef('change', '=', 'kin.id');
    select = select.where(({ exists }) => exists(hosts.where(allOf([groupCondition(wanted), ...filters]))));
  }
  return pluck('id', select.orderBy('made.id', 'desc').limit(most));
}

/**
 * Summary of a group of changes: number of variants, number of hosts and time range. `id` is the first matching change.
 */
export type ChangeGroupSummary = Pick<MadeChange, 'id' | 'count' | 'first' | 'last' | 'versions'>;

/** Returns the group summary for each change id. */
export async function changeGroupSummaries(
  reader: Reader,
  ids: readonly number[],
  wanted: Wanted,
): Promise<ReadonlyMap<number, ChangeGroupSummary>> {
  const variants = reader.query
    .selectFrom('made_change as made')
    .crossJoin('made_change as kin')
    .crossJoin('changed_host')
    .select(({ fn }) => [
      'made.id as head',
      'kin.id',
      fn.countAll().as('hosts'),
      fn.min('at').as('begun'),
      fn.max('at').as('ended'),
    ])
    .whereRef('change', '=', 'kin.id')
    .where(allOf([isIn(reader, 'made.id', ids), groupCondition(wanted), ...groupFilters(reader, wanted)]))
    .groupBy(['made.id', 'kin.id']);
  const rows = await reader.query
    .selectFrom(variants.as('variant'))
    .select(({ fn }) => [
      'head',
      fn.min('id').as('id'),
      fn.sum<number>('hosts').as('count'),
      fn.min('begun').as('first'),
      fn.max('ended').as('last'),
      fn.countAll<number>().as('versions'),
    ])
    .groupBy('head')
    .orderBy('head')
    .execute();
  return new Map(rows.map(({ head, ...extent }) => [head, extent]));
}

/** A change without its hosts. */
export type AppliedChangeRow = Omit<MadeChange, keyof ChangeGroupSummary | 'hosts'>;

export const selectChanges = ({ query }: Reader) =>
  query
    .selectFrom('made_change as made')
    .innerJoin('run', 'run.id', 'made.run')
    .innerJoin('change_text', 'change_text.id', 'made.text')
    .select(['made.run', 'site', 'operator', 'node as of', 'corrects', 'made.outcome', 'body']);

/** @throws Error if there is no change with this id */
export async function appliedChangeRow(reader: Reader, id: number): Promise<AppliedChangeRow> {
  const row = await selectChanges(reader).where('made.id', '=', id).executeTakeFirst();
  if (row === undefined) throw new Error(`change ${id} not found`);
  const { body, corrects, ...rest } = row;
  return { ...rest, corrects: corrects === 1, change: JSON.parse(body) as AppliedChangeRow['change'] };
}

/** Returns a page of the hosts affected by a change, sorted by name and starting after `after`. */
export async function hostsOfChange(
  reader: Reader,
  id: number,
  {
    after = '',
    most,
    hosts,
    ...times
  }: HostTimeFilter & { readonly after?: string | undefined; readonly most: number },
): Promise<readonly ChangedHost[]> {
  // Filter a long host list here: a page fills quickly, and the database would parse the list again for every change.
  const names = hosts !== undefined && hosts.length > MAX_HOST_LOOKUPS ? new Set(hosts) : undefined;
  const pageSize = names === undefined ? most : Math.max(most, HOSTS_PER_PAGE);
  const select = reader.query
    .selectFrom('changed_host')
    .innerJoin('made_change', 'id', 'change')
    .select(['node', 'host', 'at', 'duration', 'fault'])
    .where('change', '=', id)
    .where(allOf(hostFilters(reader, names === undefined ? { ...times, hosts } : times)))
    .orderBy('host');
  const found: ChangedHost[] = [];
  for await (const page of inPages(select, pageSize, ({ host }) => sql`host > ${host}`, sql`host > ${after}`)) {
    for (const { node, host, at, duration, fault } of page) {
      if (names?.has(host) === false) continue;
      const failure = fault === null ? {} : { fault: JSON.parse(fault) as Fault };
      if (found.push({ host, at, instance: instanceId(node, host), durationMs: duration, ...failure }) === most)
        return found;
    }
  }
  return found;
}
