import type { Input, InstanceId, RunEvent, RunEventOf, RunId, RunRow, StoredEvent } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { releaseRun } from './locks.ts';

interface EventRow {
  readonly seq: number;
  readonly at: number;
  readonly body: string;
}

/** Creates a run with its first event. */
export const createRun = defineWrite((database: Database, body: RunEventOf<'created'>): void => {
  database.transaction(() => {
    const sql = 'INSERT INTO run (id, mode, site, operator, started, drift_check) VALUES (?, ?, ?, ?, ?, ?)';
    database.run(sql, body.run, body.mode, body.site, body.operator, Date.now(), Number(body.intent.is === 'check'));
    appendEvents(body.run, [body]).applyTo(database);
  });
});

/** Atomically appends events to a run. A `finished` event also releases the run's locks and marks it as finished. */
export const appendEvents = defineWrite((database: Database, run: RunId, bodies: readonly RunEvent[]): void => {
  database.transaction(() => {
    let seq = lastSeqOf(database, run);
    const at = Date.now();
    for (const body of bodies) {
      const sql = 'INSERT INTO run_event (run, seq, at, body) VALUES (?, ?, ?, ?)';
      database.run(sql, run, ++seq, at, JSON.stringify(body));
      if (body.event !== 'finished') continue;
      releaseRun(database, run);
      database.run('UPDATE run SET finished = ?, outcome = ? WHERE id = ?', at, body.outcome, run);
    }
  });
});

/**
 * Copies the events of the given kinds from another run. This is done in SQL because a run can have many hosts, and
 * copying one event at a time would be slow.
 */
export const copyEvents = defineWrite(
  (
    database: Database,
    { from, to }: { readonly from: RunId; readonly to: RunId },
    kinds: readonly Exclude<RunEvent['event'], 'finished'>[],
  ): void => {
    database.run(
      `INSERT INTO run_event (run, seq, at, body)
       SELECT ?, ? + row_number() OVER (ORDER BY seq), ?, body FROM run_event
       WHERE run = ? AND body ->> 'event' IN (SELECT value FROM json_each(?))`,
      to,
      lastSeqOf(database, to),
      Date.now(),
      from,
      JSON.stringify(kinds),
    );
  },
);

const lastSeqOf = (database: Database, run: RunId): number =>
  database.get<{ seq: number | null }>('SELECT max(seq) AS seq FROM run_event WHERE run = ?', run)?.seq ?? 0;

const ALL = -1;

/** Returns up to `limit` events of a run after the sequence number `after`. */
export const eventsOf = (database: Database, run: RunId, after = 0, limit = ALL): readonly StoredEvent[] =>
  database
    .all<EventRow>(
      // With a bare `LIMIT ?`, SQLite recompiles the statement on every call, and this query runs for every report.
      'SELECT seq, at, body FROM run_event WHERE run = ? AND seq > ? ORDER BY seq LIMIT CAST(? AS INTEGER)',
      run,
      after,
      limit,
    )
    .map(({ seq, at, body }) => ({ seq, at, body: JSON.parse(body) as RunEvent }));

/** Returns a run's `created` event. */
export function createdOf(database: Database, run: RunId): RunEventOf<'created'> | undefined {
  const row = database.get<{ body: string }>('SELECT body FROM run_event WHERE run = ? AND seq = 1', run);
  return row === undefined ? undefined : (JSON.parse(row.body) as RunEventOf<'created'>);
}

/** Returns the last event of a run that has finished. */
export function finishOf(database: Database, run: RunId): RunEventOf<'finished'> | undefined {
  const [last] = eventsOf(database, run, lastSeqOf(database, run) - 1);
  return last?.body.event === 'finished' ? last.body : undefined;
}

const COLUMNS = 'id AS run, mode, site, operator, started, finished, outcome';

/** Filter for listing runs. Omitted fields match everything. */
export type RunFilter = Omit<Input<'runs.list'>, 'limit'>;

const CONDITIONS = {
  before: '(started, id) < (SELECT started, id FROM run WHERE id = ?)',
  site: 'site = ?',
  mode: 'mode = ?',
  operator: 'operator = ?',
  outcome: "coalesce(outcome, 'running') = ?",
} as const;

/** Returns the latest runs, newest first. */
export function listRuns(database: Database, limit: number, filter: RunFilter = {}): readonly RunRow[] {
  const given = Object.keys(CONDITIONS).filter((name) => name in filter) as readonly (keyof RunFilter)[];
  const where = given.map((name) => `AND ${CONDITIONS[name]}`).join(' ');
  const values = given.map((name) => filter[name] as string);
  return database
    .all<RunRow>(`SELECT ${COLUMNS} FROM run WHERE 1 ${where} ORDER BY started DESC, id DESC LIMIT ?`, ...values, limit)
    .map((row) => ({ ...row }));
}

/** Returns the unfinished runs, oldest first. */
export const openRuns = (database: Database): readonly RunRow[] =>
  database.all<RunRow>(`SELECT ${COLUMNS} FROM run WHERE finished IS NULL ORDER BY started`).map((row) => ({ ...row }));

export const findRun = (database: Database, run: RunId): RunRow | undefined =>
  database.get<RunRow>(`SELECT ${COLUMNS} FROM run WHERE id = ?`, run);

/** Returns the latest finish time for each combination of site, mode and outcome. */
export const lastRuns = (
  database: Database,
): readonly { readonly site: string; readonly mode: string; readonly outcome: string; readonly finished: number }[] =>
  database.all(
    `SELECT site, mode, outcome, max(finished) AS finished FROM run WHERE finished IS NOT NULL AND outcome IS NOT NULL
     GROUP BY site, mode, outcome ORDER BY site, mode, outcome`,
  );

/** Returns the applies that finished after `since`, oldest first. */
export const endedSince = (
  database: Database,
  since: number,
): readonly { readonly run: string; readonly site: string; readonly outcome: string; readonly finished: number }[] =>
  database.all(
    `SELECT id AS run, site, outcome, finished FROM run WHERE mode = 'apply' AND finished > ? ORDER BY finished LIMIT 1000`,
    since,
  );

/** A finished run with its `created` event. */
export interface EndedRun {
  readonly run: RunId;
  readonly started: number;
  readonly finished: number;
  readonly outcome: string;
  readonly created: RunEventOf<'created'>;
}

/** Returns a site's finished runs, newest first. */
export const endedRuns = (
  database: Database,
  {
    site,
    mode,
    since = 0,
    most: limit = 1_000,
  }: { readonly site: string; readonly mode: RunRow['mode']; readonly since?: number; readonly most?: number },
): readonly EndedRun[] =>
  database
    .all<Omit<EndedRun, 'created'> & { readonly body: string }>(
      `SELECT id AS run, started, finished, outcome, body FROM run JOIN run_event ON run = id AND seq = 1
       WHERE site = ? AND mode = ? AND finished IS NOT NULL AND started >= ? ORDER BY started DESC, id DESC LIMIT ?`,
      site,
      mode,
      since,
      limit,
    )
    .map(({ body, ...run }) => ({ ...run, created: JSON.parse(body) as RunEventOf<'created'> }));

/** Returns the last plan and the last apply of each site. Drift checks don't count as plans. */
export const latestOfSites = (database: Database): readonly RunRow[] =>
  database
    .all<RunRow & { readonly latest: number }>(
      `SELECT ${COLUMNS}, max(started) AS latest FROM run WHERE drift_check = 0 GROUP BY site, mode`,
    )
    .map(({ latest: _, ...row }) => row);

/** Returns a cache key that changes whenever a run of this site finishes. */
export const siteRunsCacheKey = (database: Database, site: string): string => {
  const row = database.get<{ count: number; last: number | null }>(
    'SELECT count(finished) AS count, max(finished) AS last FROM run WHERE site = ?',
    site,
  );
  return `${row?.count} ${row?.last}`;
};

/** Returns the last apply of a plan. */
export const applyOf = (database: Database, { run, site, started }: RunRow): RunId | null =>
  database.get<{ run: RunId }>(
    `SELECT id AS run FROM run JOIN run_event ON run = id AND seq = 1
     WHERE site = ? AND mode = 'apply' AND started >= ? AND body ->> 'plan' = ? ORDER BY started DESC LIMIT 1`,
    ...[site, started, run],
  )?.run ?? null;

/** Returns the instances that ended as failed or unknown in a run. */
export const failedInstancesOfRun = (
  database: Database,
  run: RunId,
): readonly Pick<RunEventOf<'ended'>, 'instance' | 'outcome'>[] =>
  database.all(
    `SELECT body ->> 'instance' AS instance, body ->> 'outcome' AS outcome FROM run_event
     WHERE run = ? AND body ->> 'event' = 'ended' AND body ->> 'outcome' IN ('failed', 'unknown')`,
    run,
  );

/** Returns an instance's `ended` event, or undefined if it hasn't ended or isn't part of the run. */
export function endOf(database: Database, run: RunId, instance: InstanceId): RunEventOf<'ended'> | undefined {
  // Match on a text prefix. A run with thousands of instances has too many events to parse them all.
  const row = database.get<{ body: string }>(
    'SELECT body FROM run_event WHERE run = ? AND substr(body, 1, ?) = ? ORDER BY seq DESC LIMIT 1',
    ...endedText(run, instance),
  );
  return row === undefined ? undefined : (JSON.parse(row.body) as RunEventOf<'ended'>);
}

function endedText(run: RunId, instance: InstanceId): readonly [RunId, number, string] {
  const prefix = JSON.stringify({ event: 'ended', instance }).slice(0, -1);
  return [run, prefix.length, prefix];
}

/** Returns up to five of a site's latest applies, going back no further than `run`, newest first. */
export const appliesSince = (database: Database, site: string, run: RunId): readonly RunRow[] =>
  database.all<RunRow>(
    `SELECT ${COLUMNS} FROM run WHERE site = ? AND mode = 'apply' AND started >= (SELECT started FROM run WHERE id = ?)
     ORDER BY started DESC, id DESC LIMIT 5`,
    ...[site, run],
  );

/**
 * Returns the sorted names of the hosts on which a run has instances or may run a job. Empty until the graph is built.
 */
export const hostsOfRun = (database: Database, run: RunId): readonly string[] =>
  database
    .all<{ host: string }>(
      `WITH node AS (
         SELECT one.value AS body FROM run_event, json_each(run_event.body, '$.instances') AS one
         WHERE run = ? AND run_event.body ->> 'event' = 'graph')
       SELECT substr(body ->> 'instance', instr(body ->> 'instance', '@') + 1) AS host FROM node WHERE body ->> 'job' IS NULL
       UNION SELECT member.value FROM node, json_each(node.body, '$.job.hosts') AS member
       ORDER BY host`,
      run,
    )
    .map(({ host }) => host);
