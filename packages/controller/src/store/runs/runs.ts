import type { Input, InstanceId, RunEventOf, RunId, RunRow } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { DEPLOYING_KINDS, type RunKind } from '@rolecall/protocol/run-kind';
import { type NotNull, type SqlBool, sql } from 'kysely';
import { parseColumn, roundDown, roundUp } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { isIn, jsonText, matchesGiven, startsWith, unindexed } from '../core/sql.ts';
import { graphNodes, runsWithCreated } from './run-event-queries.ts';

export { appendEvents, copyEvents, createdOf, createRun, eventsOf, finishOf } from './run-events.ts';

/** Filter for listing runs. Omitted fields match everything. */
export type RunFilter = Omit<Input<'runs.list'>, 'limit'>;

const selectRuns = ({ query }: Reader) =>
  query.selectFrom('run').select(['id as run', 'mode', 'kind', 'site', 'operator', 'started', 'finished', 'outcome']);

const NEWEST_FIRST = sql`started DESC, id DESC`;

/** Returns the latest runs, newest first. */
export async function listRuns(
  reader: Reader,
  limit: number,
  { before, since, until, site, mode, kind, operator, outcome }: RunFilter = {},
): Promise<readonly RunRow[]> {
  let select = selectRuns(reader).where(matchesGiven({ site, mode, kind, operator }));
  if (before !== undefined)
    select = select.where(sql<SqlBool>`(started, id) < (SELECT started, id FROM run WHERE id = ${before})`);
  if (since !== undefined) select = select.where('started', '>=', since);
  if (until !== undefined) select = select.where('started', '<', until);
  if (outcome !== undefined) select = select.where(sql`coalesce(outcome, 'running')`, '=', outcome);
  return (await select.orderBy(NEWEST_FIRST).limit(limit).execute()).map((row) => ({ ...row }));
}

/** Returns the unfinished runs, oldest first. */
export async function openRuns(reader: Reader): Promise<readonly RunRow[]> {
  const rows = await selectRuns(reader)
    .where('finished', 'is', null)
    .orderBy('started')
    .orderBy(unindexed(reader, 'id'))
    .execute();
  return rows.map((row) => ({ ...row }));
}

const runRows = defineLookup(
  (reader, runs) => selectRuns(reader).where(isIn(reader, 'id', runs)),
  ({ run }) => run,
);

export const findRun = async (reader: Reader, run: RunId): Promise<RunRow | undefined> =>
  (await runRows(reader, run))[0];

type Finished = { finished: NotNull; outcome: NotNull };

/** Returns the latest finish time for each combination of site, kind and outcome. */
export const lastRuns = ({
  query,
}: Reader): Promise<
  readonly { readonly site: string; readonly kind: RunKind; readonly outcome: string; readonly finished: number }[]
> =>
  query
    .selectFrom('run')
    .select(({ fn }) => ['site', 'kind', 'outcome', fn.max('finished').as('finished')])
    .where('finished', 'is not', null)
    .where('outcome', 'is not', null)
    .groupBy(['site', 'kind', 'outcome'])
    .orderBy('site')
    .orderBy('kind')
    .orderBy('outcome')
    .$narrowType<Finished>()
    .execute();

/** Returns when a site's applies, rollbacks and removals last ended with each outcome, up to a time. */
export const lastDeploysUntil = (reader: Reader, site: string, until: number) =>
  reader.query
    .selectFrom('run')
    .select(({ fn }) => ['outcome', fn.max('finished').as('finished')])
    .where('site', '=', site)
    .where(isIn(reader, 'kind', DEPLOYING_KINDS))
    .where('finished', '<=', until)
    .groupBy('outcome')
    .$narrowType<Finished>()
    .execute();

/** Returns up to 200 runs that failed after `since`, newest first. Plans don't count. */
export const failedSince = (reader: Reader, since: number): Promise<readonly RunRow[]> =>
  selectRuns(reader)
    .where('mode', '=', 'apply')
    .where(isIn(reader, 'outcome', ['failed', 'unreachable']))
    .where('finished', '>', roundDown(since))
    .orderBy(NEWEST_FIRST)
    .limit(200)
    .execute();

/** A finished run with its `created` event. */
export interface EndedRun {
  readonly run: RunId;
  readonly started: number;
  readonly finished: number;
  readonly outcome: string;
  readonly created: RunEventOf<'created'>;
}

/** Returns a site's finished runs, newest first. */
export async function endedRuns(
  reader: Reader,
  {
    site,
    mode,
    since = 0,
    most = 1_000,
  }: { readonly site: string; readonly mode: RunRow['mode']; readonly since?: number; readonly most?: number },
): Promise<readonly EndedRun[]> {
  const rows = await runsWithCreated(reader)
    .select(['id as run', 'started', 'finished', 'outcome', 'body'])
    .where(({ and }) => and({ site, mode }))
    .where('finished', 'is not', null)
    .where('started', '>=', roundUp(since))
    .orderBy(NEWEST_FIRST)
    .limit(most)
    .$narrowType<Finished>()
    .execute();
  return rows.map(({ body, ...run }) => ({ ...run, created: JSON.parse(body) as RunEventOf<'created'> }));
}

/** Returns the last plan and the last apply, rollback or removal of each site. */
export async function latestOfSites(reader: Reader): Promise<readonly RunRow[]> {
  // Patches and drills are listed under site names of their own.
  const counts = isIn(reader, 'kind', ['plan', ...DEPLOYING_KINDS, 'patch', 'drill']);
  const latest = sql<SqlBool>`id IN (
    SELECT (SELECT id FROM run WHERE site = pair.site AND mode = pair.mode AND ${counts} ORDER BY ${NEWEST_FIRST} LIMIT 1)
    FROM (SELECT DISTINCT site, mode FROM run) AS pair)`;
  return (await selectRuns(reader).where(latest).orderBy('site').orderBy('mode').execute()).map((row) => ({ ...row }));
}

/** Returns a cache key that changes whenever a run of this site finishes. */
export async function siteRunsCacheKey({ query }: Reader, site: string): Promise<string> {
  const row = await query
    .selectFrom('run')
    .select(({ fn }) => [fn.count('finished').as('count'), fn.max('finished').as('last')])
    .where('site', '=', site)
    .executeTakeFirst();
  return `${row?.count} ${row?.last}`;
}

/** Returns the last apply of a plan. */
export async function applyOf(reader: Reader, { run, site, started }: RunRow): Promise<RunId | null> {
  const row = await runsWithCreated(reader)
    .select('id')
    .where(({ and }) => and({ site, mode: 'apply' }))
    .where('started', '>=', started)
    .where(jsonText(reader, 'body', 'plan'), '=', run)
    .orderBy(NEWEST_FIRST)
    .limit(1)
    .executeTakeFirst();
  return row?.id ?? null;
}

/** Returns an instance's `ended` event, or undefined if it hasn't ended or isn't part of the run. */
export async function endOf(
  { query }: Reader,
  run: RunId,
  instance: InstanceId,
): Promise<RunEventOf<'ended'> | undefined> {
  // Match on a text prefix. A run with thousands of instances has too many events to parse them all.
  const prefix = JSON.stringify({ event: 'ended', instance }).slice(0, -1);
  const events = query.selectFrom('run_event').select('body').where('run', '=', run).where(startsWith('body', prefix));
  return parseColumn<RunEventOf<'ended'>>((await events.orderBy('seq', 'desc').limit(1).executeTakeFirst())?.body);
}

/**
 * Returns the sorted names of the hosts on which a run has instances or may run a job. Empty until the graph is built.
 */
export async function hostsOfRun(reader: Reader, run: RunId): Promise<readonly string[]> {
  const nodes = await graphNodes(reader, run);
  return [
    ...new Set(nodes.flatMap(({ instance, job }) => (job ? job.hosts : [partsOfInstance(instance).host]))),
  ].sort();
}
