import type { Input, InstanceId, RunEvent, RunEventOf, RunId, RunRow, StoredEvent } from '@rolecall/protocol';
import type { Database } from './database.ts';
import { releaseRun } from './locks.ts';

interface EventRow {
  readonly seq: number;
  readonly at: number;
  readonly body: string;
}

/** Begins a run with its first event. */
export function createRun(database: Database, body: RunEventOf<'created'>): void {
  database.transaction(() => {
    const sql = 'INSERT INTO run (id, mode, site, operator, started, drift_check) VALUES (?, ?, ?, ?, ?, ?)';
    database.run(sql, body.run, body.mode, body.site, body.operator, Date.now(), Number(body.intent.is === 'check'));
    appendEvents(database, body.run, [body]);
  });
}

/** Adds events to a run in their order, all or none; a `finished` one also ends the run's row. */
export function appendEvents(database: Database, run: RunId, bodies: readonly RunEvent[]): void {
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
}

/** Adds those events of another run that are of these kinds. With many hosts they would take long to read and write one by one. */
export function copyEvents(
  database: Database,
  { from, to }: { readonly from: RunId; readonly to: RunId },
  kinds: readonly Exclude<RunEvent['event'], 'finished'>[],
): void {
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
}

const lastSeqOf = (database: Database, run: RunId): number =>
  database.get<{ seq: number | null }>('SELECT max(seq) AS seq FROM run_event WHERE run = ?', run)?.seq ?? 0;

const ALL = -1;

/** The events of a run after a place in it, or the first of them. */
export const eventsOf = (database: Database, run: RunId, after = 0, most = ALL): readonly StoredEvent[] =>
  database
    .all<EventRow>(
      // With a bare `LIMIT ?`, SQLite compiles the statement again at each call. This one runs for every report.
      'SELECT seq, at, body FROM run_event WHERE run = ? AND seq > ? ORDER BY seq LIMIT CAST(? AS INTEGER)',
      run,
      after,
      most,
    )
    .map(({ seq, at, body }) => ({ seq, at, body: JSON.parse(body) as RunEvent }));

/** How a run began. */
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

/** Which runs are listed; what is left out narrows nothing. */
export type RunFilter = Omit<Input<'runs.list'>, 'limit'>;

const CONDITIONS = {
  before: '(started, id) < (SELECT started, id FROM run WHERE id = ?)',
  site: 'site = ?',
  mode: 'mode = ?',
  operator: 'operator = ?',
  outcome: "coalesce(outcome, 'running') = ?",
} as const;

/** The latest runs, newest first. */
export function listRuns(database: Database, limit: number, filter: RunFilter = {}): readonly RunRow[] {
  const given = Object.keys(CONDITIONS).filter((name) => name in filter) as readonly (keyof RunFilter)[];
  const where = given.map((name) => `AND ${CONDITIONS[name]}`).join(' ');
  const values = given.map((name) => filter[name] as string);
  return database
    .all<RunRow>(`SELECT ${COLUMNS} FROM run WHERE 1 ${where} ORDER BY started DESC, id DESC LIMIT ?`, ...values, limit)
    .map((row) => ({ ...row }));
}

/** Runs that have not finished, oldest first. */
export const openRuns = (database: Database): readonly RunRow[] =>
  database.all<RunRow>(`SELECT ${COLUMNS} FROM run WHERE finished IS NULL ORDER BY started`).map((row) => ({ ...row }));

export const findRun = (database: Database, run: RunId): RunRow | undefined =>
  database.get<RunRow>(`SELECT ${COLUMNS} FROM run WHERE id = ?`, run);

/** The last end of each kind of run of each site, by how it ended. */
export const lastRuns = (
  database: Database,
): readonly { readonly site: string; readonly mode: string; readonly outcome: string; readonly finished: number }[] =>
  database.all(
    `SELECT site, mode, outcome, max(finished) AS finished FROM run WHERE finished IS NOT NULL AND outcome IS NOT NULL
     GROUP BY site, mode, outcome ORDER BY site, mode, outcome`,
  );

/** Applies that ended after a time, oldest first. */
export const endedSince = (
  database: Database,
  since: number,
): readonly { readonly run: string; readonly site: string; readonly outcome: string; readonly finished: number }[] =>
  database.all(
    `SELECT id AS run, site, outcome, finished FROM run WHERE mode = 'apply' AND finished > ? ORDER BY finished LIMIT 1000`,
    since,
  );

/** A run that is over, and how it began. */
export interface EndedRun {
  readonly run: RunId;
  readonly started: number;
  readonly finished: number;
  readonly outcome: string;
  readonly created: RunEventOf<'created'>;
}

/** Runs of a site that are over, newest first. */
export const endedRuns = (
  database: Database,
  {
    site,
    mode,
    since = 0,
    most = 1_000,
  }: { readonly site: string; readonly mode: RunRow['mode']; readonly since?: number; readonly most?: number },
): readonly EndedRun[] =>
  database
    .all<Omit<EndedRun, 'created'> & { readonly body: string }>(
      `SELECT id AS run, started, finished, outcome, body FROM run JOIN run_event ON run = id AND seq = 1
       WHERE site = ? AND mode = ? AND finished IS NOT NULL AND started >= ? ORDER BY started DESC, id DESC LIMIT ?`,
      site,
      mode,
      since,
      most,
    )
    .map(({ body, ...run }) => ({ ...run, created: JSON.parse(body) as RunEventOf<'created'> }));

/** The last plan and the last apply of each site. Drift checks do not count as plans. */
export const latestOfSites = (database: Database): readonly RunRow[] =>
  database
    .all<RunRow & { readonly latest: number }>(
      `SELECT ${COLUMNS}, max(started) AS latest FROM run WHERE drift_check = 0 GROUP BY site, mode`,
    )
    .map(({ latest: _, ...row }) => row);

/** Stays the same for as long as no run of this site ends. */
export const endsOfSite = (database: Database, site: string): string => {
  const row = database.get<{ count: number; last: number | null }>(
    'SELECT count(finished) AS count, max(finished) AS last FROM run WHERE site = ?',
    site,
  );
  return `${row?.count} ${row?.last}`;
};

/** The last apply of a plan. */
export const applyOf = (database: Database, { run, site, started }: RunRow): RunId | null =>
  database.get<{ run: RunId }>(
    `SELECT id AS run FROM run JOIN run_event ON run = id AND seq = 1
     WHERE site = ? AND mode = 'apply' AND started >= ? AND body ->> 'plan' = ? ORDER BY started DESC LIMIT 1`,
    ...[site, started, run],
  )?.run ?? null;

/** What an apply did not bring about. */
export const brokenIn = (
  database: Database,
  run: RunId,
): readonly Pick<RunEventOf<'ended'>, 'instance' | 'outcome'>[] =>
  database.all(
    `SELECT body ->> 'instance' AS instance, body ->> 'outcome' AS outcome FROM run_event
     WHERE run = ? AND body ->> 'event' = 'ended' AND body ->> 'outcome' IN ('failed', 'unknown')`,
    run,
  );

/** How an instance ended in a run; nothing where it did not, or had no part in it. */
export function endOf(database: Database, run: RunId, instance: InstanceId): RunEventOf<'ended'> | undefined {
  // Read as text: a run with thousands of instances has too many events to take each apart.
  const row = database.get<{ body: string }>(
    'SELECT body FROM run_event WHERE run = ? AND substr(body, 1, ?) = ? ORDER BY seq DESC LIMIT 1',
    ...endedText(run, instance),
  );
  return row === undefined ? undefined : (JSON.parse(row.body) as RunEventOf<'ended'>);
}

function endedText(run: RunId, instance: InstanceId): readonly [RunId, number, string] {
  const begin = JSON.stringify({ event: 'ended', instance }).slice(0, -1);
  return [run, begin.length, begin];
}

/** The latest runs of a site that write, down to one of them, newest first. */
export const appliesSince = (database: Database, site: string, run: RunId): readonly RunRow[] =>
  database.all<RunRow>(
    `SELECT ${COLUMNS} FROM run WHERE site = ? AND mode = 'apply' AND started >= (SELECT started FROM run WHERE id = ?)
     ORDER BY started DESC, id DESC LIMIT 5`,
    ...[site, run],
  );

/** Every host on which a run has something to do or may have a job done, by name; none before that is known. */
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
