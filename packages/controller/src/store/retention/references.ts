import type { RunEventOf, RunId, Sha256 } from '@rolecall/protocol';
import { type NotNull, sql } from 'kysely';
import { roundDown, roundUp } from '../core/column-values.ts';
import { CLUSTER_TABLES, primaryKeyOf, tableNames } from '../core/introspection.ts';
import type { Reader } from '../core/reader.ts';
import { isAfterRow } from '../core/sql.ts';
import { inPages, pluck } from '../core/statements.ts';
import { unappliedOwners } from '../instances/instance-owners.ts';
import { runsWithCreated } from '../runs/run-event-queries.ts';

/**
 * Tables that hold history, caches or data unrelated to runs. Every other table counts as state, and the runs and blobs
 * that it references are never pruned. A new table is therefore safe by default.
 */
const NOT_STATE: ReadonlySet<string> = new Set([
  ...['run', 'run_event', 'made_change', 'changed_host', 'change_text', 'audit', 'drill', 'unfinished_recipe'],
  ...['command', 'shell', 'shell_size', 'output_stream', 'output_chunk', 'host_link', 'lease'],
  ...['small_blob', 'delta_blob', 'delta_base', 'unused_blob', 'evaluation', 'evaluation_cache'],
  ...['facts', 'details', 'fact_index', 'fact_change', 'fact_difference', 'host_difference', 'host_history'],
  ...['package', 'package_set', 'package_in_set', 'host_packages', 'secret', 'enroll_token', 'enroll_use'],
  ...CLUSTER_TABLES,
  'secret_delivery',
  ...['advisory', 'advisory_name', 'advisory_package', 'advisory_feed', 'host_sources', 'source_package'],
  // `findRollbackHistory` decides which of their runs are needed.
  ...['site_version', 'deployment', 'instance_change'],
  // Only some rows of these count: see `runsInUse` and `isGrantedOrNamed`.
  ...['approval', 'instance_owner', 'blob_grant', 'catalog_artifact'],
]);

/** Columns that reference the run that owns the row. The row is deleted with that run, and doesn't keep it alive. */
const OWNING_RUN: ReadonlySet<string> = new Set(['partial_write_before.run']);

const ROWS_PER_PAGE = 5_000;

export const stateTables = async (reader: Reader): Promise<readonly string[]> =>
  (await tableNames(reader)).filter((name) => !NOT_STATE.has(name));

/** Yields every text value of a table. */
export async function* textsOf(reader: Reader, table: string): AsyncGenerator<string> {
  const key = await primaryKeyOf(reader, table);
  const rows = reader.query.selectFrom(sql<Record<string, unknown>>`${sql.id(table)}`.as('state')).selectAll();
  const sorted = key.reduce((select, column) => select.orderBy(sql.id(column)), rows);
  // The state tables without a primary key have only a few rows.
  const pages =
    key.length === 0
      ? [await rows.execute()]
      : inPages(sorted, ROWS_PER_PAGE, (last) =>
          isAfterRow(Object.fromEntries(key.map((column) => [column, last[column]]))),
        );
  for await (const page of pages) {
    const cells = page.flatMap((row) => Object.entries(row));
    // Most values repeat from row to row.
    yield* new Set(
      cells.flatMap(([column, value]) =>
        typeof value === 'string' && !OWNING_RUN.has(`${table}.${column}`) ? value : [],
      ),
    );
  }
}

export interface EventText {
  readonly run: string;
  readonly seq: number;
  readonly body: string;
}

/** Returns the next events of all runs, unparsed. */
export const eventTextsAfter = (
  { query }: Reader,
  { run, seq }: Omit<EventText, 'body'>,
  limit: number,
): Promise<readonly EventText[]> =>
  query
    .selectFrom('run_event')
    .select(['run', 'seq', 'body'])
    .where(isAfterRow({ run, seq }))
    .orderBy('run')
    .orderBy('seq')
    .limit(limit)
    .execute();

/** The fields of a run that pruning reads. */
export interface RunSummary
  extends Pick<RunEventOf<'created'>, 'run' | 'site' | 'mode' | 'operator' | 'term' | 'returnsTo'> {
  readonly started: number;
  readonly finished: number | null;
  readonly outcome: string | null;
  readonly intent: string;
  readonly bundle: Sha256;
  readonly plan: RunId | null;
  readonly resumes: RunId | null;
  /** The run that it rolls back. */
  readonly undoes: RunId | null;
  readonly ticket: string | null;
}

/** Returns the next page of runs, ordered by start time. */
export async function runSummariesAfter(
  reader: Reader,
  { started, run }: { readonly started: number; readonly run: string },
  limit: number,
): Promise<readonly RunSummary[]> {
  const rows = await runsWithCreated(reader)
    .select(['id as run', 'site', 'mode', 'operator', 'started', 'finished', 'outcome', 'body'])
    .where(isAfterRow({ started: roundDown(started), id: run }))
    .orderBy('started')
    .orderBy('id')
    .limit(limit)
    .execute();
  return rows.map(({ body, ...row }) => {
    const { term, bundle, plan = null, resumes = null, intent, returnsTo } = JSON.parse(body) as RunEventOf<'created'>;
    const { run: undoes = null, ticket = null } = intent as { run?: RunId; ticket?: string };
    return { ...row, term, bundle, plan, resumes, intent: intent.is, undoes, ticket, returnsTo };
  });
}

/**
 * Returns the runs of approvals that expire after `after`, and the runs that dispatched an instance that never came up.
 */
export function runsInUse(reader: Reader, after: number): Promise<readonly RunId[]> {
  const approvals = reader.query.selectFrom('approval').where('ends', '>=', roundUp(after));
  return pluck(
    'run',
    approvals
      .select('plan as run')
      .union(approvals.select('run').where('run', 'is not', null).$narrowType<{ run: NotNull }>())
      .union(unappliedOwners(reader).select('run'))
      .orderBy('run'),
  );
}

/** Returns the versions of all artifacts. The version of a cluster's backup is the ticket of the recipe that made it. */
export const artifactVersions = async ({ query }: Reader): Promise<ReadonlySet<string | null>> =>
  new Set(
    await pluck('version', query.selectFrom('artifact').select('version').distinct().where('version', 'is not', null)),
  );
