import type { RunEvent, RunEventOf, RunId, StoredEvent } from '@rolecall/protocol';
import { kindOf } from '@rolecall/protocol/run-kind';
import { sql } from 'kysely';
import { parseColumn, roundDown } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { asInteger, inChunks, isIn, selectList } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite, defineWrite } from '../core/write.ts';
import type { Tables } from '../tables/tables.ts';
import { recordRecipeStart } from './recipe-runs.ts';
import { eventsOfKinds } from './run-event-queries.ts';
import { storeResult } from './run-results.ts';

/** Creates a run with its first event. */
export const createRun = defineWrite(async (transaction: Transaction, body: RunEventOf<'created'>): Promise<void> => {
  const { query } = transaction;
  const { run, mode, site, operator, intent } = body;
  const at = Date.now();
  await query
    .insertInto('run')
    .values({
      id: run,
      mode,
      kind: kindOf(body),
      site,
      operator,
      started: at,
      drift_check: Number(intent.is === 'check'),
    })
    .execute();
  await query
    .insertInto('run_event')
    .values({ run, seq: 1, at, body: JSON.stringify(body) })
    .execute();
  await recordRecipeStart(transaction, body);
});

const logEnds = defineLookup(
  (reader, runs) =>
    reader.query
      .selectFrom('run')
      .select(({ selectFrom }) => [
        'id',
        'finished',
        selectFrom('run_event')
          .select(({ fn }) => fn.max('seq').as('seq'))
          .whereRef('run_event.run', '=', 'run.id')
          .as('seq'),
      ])
      .where(isIn(reader, 'id', runs)),
  ({ id }) => id,
);

/** Returns the sequence number of a run's last event, or undefined if the run has finished. */
async function lastOpenSeq(reader: Reader, run: RunId): Promise<number | undefined> {
  const [end] = await logEnds(reader, run);
  if (end === undefined) throw new Error(`cannot add events to the unknown run ${run}`);
  return end.finished === null ? (end.seq ?? 0) : undefined;
}

/**
 * Appends events to a run. A `finished` event also stores the run's result, and nothing after it is stored. Returns the
 * sequence number of the last event stored, or undefined if the run had already finished.
 */
export const appendEvents = defineBulkWrite(
  { key: (run: RunId, _bodies: readonly RunEvent[]) => `run ${run}`, repeats: true },
  async (transaction, calls) => {
    const runs = [...new Set(calls.map(([run]) => run))];
    const lastSeqs = new Map(
      await Promise.all(runs.map(async (run) => [run, await lastOpenSeq(transaction, run)] as const)),
    );
    const at = Date.now();
    const rows: Tables['run_event'][] = [];
    const ends = new Map<RunId, { readonly finished: RunEventOf<'finished'>; readonly seq: number }>();
    const results = calls.map(([run, bodies]) => {
      let seq = lastSeqs.get(run);
      if (seq === undefined || ends.has(run)) return undefined;
      for (const body of bodies) {
        seq++;
        if (body.event === 'finished') {
          ends.set(run, { finished: body, seq });
          break;
        }
        rows.push({ run, seq, at, body: JSON.stringify(body) });
      }
      lastSeqs.set(run, seq);
      return seq;
    });
    await inChunks(rows, (chunk) => transaction.query.insertInto('run_event').values(chunk));
    for (const [run, { finished, seq }] of ends) {
      const created = await createdOf(transaction, run);
      if (created === undefined) throw new Error(`run ${run} has no first event`);
      await storeResult(transaction, { created, finished, at }, seq);
    }
    return results;
  },
);

/**
 * Copies the events of the given kinds from another run. This is done in SQL because a run can have many hosts, and
 * copying one event at a time would be slow.
 */
export const copyEvents = defineWrite(
  async (
    transaction: Transaction,
    { from, to }: { readonly from: RunId; readonly to: RunId },
    kinds: readonly Exclude<RunEvent['event'], 'finished'>[],
  ): Promise<void> => {
    const last = await lastOpenSeq(transaction, to);
    if (last === undefined) return;
    const copies = eventsOfKinds(transaction, from, kinds)
      .clearOrderBy()
      .select([
        sql.val(to).as('target'),
        sql`${last} + row_number() OVER (ORDER BY seq)`.as('position'),
        asInteger(Date.now()).as('now'),
        'body',
      ]);
    await transaction.query.insertInto('run_event').columns(['run', 'seq', 'at', 'body']).expression(copies).execute();
  },
);

/** Returns up to `limit` events of a run after the sequence number `after`. */
export async function eventsOf(
  { query }: Reader,
  run: RunId,
  after = 0,
  limit = Number.MAX_SAFE_INTEGER,
): Promise<readonly StoredEvent[]> {
  const rows = await query
    .selectFrom('run_event')
    .select(['seq', 'at', 'body'])
    .where('run', '=', run)
    .where('seq', '>', roundDown(after))
    .orderBy('seq')
    // With a bare `LIMIT ?`, SQLite recompiles the statement on every call, and this query runs for every report.
    .limit(asInteger(limit))
    .execute();
  return rows.map(({ seq, at, body }) => ({ seq, at, body: JSON.parse(body) as RunEvent }));
}

const firstEvents = defineLookup(
  (reader, runs) =>
    reader.query
      .selectFrom('run_event')
      .select(['run', 'body'])
      .where(isIn(reader, 'run', runs))
      .where('seq', '=', 1),
  ({ run }) => run,
);

/** Returns a run's `created` event. */
export const createdOf = async (reader: Reader, run: RunId): Promise<RunEventOf<'created'> | undefined> =>
  parseColumn<RunEventOf<'created'>>((await firstEvents(reader, run))[0]?.body);

const lastEvents = defineLookup(
  (reader, runs) =>
    selectList(reader, runs).select(({ selectFrom }) =>
      selectFrom('run_event')
        .select('body')
        .whereRef('run', '=', 'value')
        .orderBy('seq', 'desc')
        .limit(sql.lit(1))
        .as('body'),
    ),
  ({ value }) => value,
);

/** Returns the last event of a run that has finished. */
export async function finishOf(reader: Reader, run: RunId): Promise<RunEventOf<'finished'> | undefined> {
  const last = parseColumn<RunEvent>((await lastEvents(reader, run))[0]?.body);
  return last?.event === 'finished' ? last : undefined;
}
