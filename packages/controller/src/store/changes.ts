import { createHash } from 'node:crypto';
import type { Change, ChangedHost, Fault, HostName, InstanceId, MadeChange, Outcome, RunId } from '@rolecall/protocol';
import { instanceId } from '@rolecall/protocol/id-parts';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** A change that an apply made on one host. */
export interface AppliedChange {
  readonly run: RunId;
  /** For a job, this includes the host that ran it. */
  readonly instance: InstanceId;
  readonly change: Change;
  readonly outcome: Outcome;
  readonly durationMs: number;
  readonly fault?: Fault | undefined;
  /** True if the change corrected drift. */
  readonly corrects: boolean;
}

/**
 * Records a change on one host, grouped with identical changes in the same run. If it repeats on a host, the last one
 * wins.
 */
export const recordAppliedChange = defineWrite((database: Database, applied: AppliedChange): void => {
  const { run, instance, change, outcome, durationMs, fault, corrects } = applied;
  const [node = '', host = ''] = instance.split('@');
  const at = Date.now();
  const row = database.get<{ id: number }>(
    `INSERT INTO made_change (run, node, text, outcome, corrects, first, last, action, resource)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
     ON CONFLICT (run, node, text, outcome, corrects) DO UPDATE SET last = excluded.last RETURNING id`,
    ...[
      run,
      node,
      internChange(database, change),
      outcome,
      corrects ? 1 : 0,
      at,
      at,
      change.action,
      `${change.kind} ${change.key}`,
    ],
  );
  database.run(
    `INSERT INTO changed_host (change, host, at, duration, fault) VALUES (?, ?, ?, ?, ?)
     ON CONFLICT (change, host) DO UPDATE SET at = excluded.at, duration = excluded.duration, fault = excluded.fault`,
    ...[row?.id ?? null, host, at, durationMs, fault === undefined ? null : JSON.stringify(fault)],
  );
});

/**
 * Interns the change's JSON and returns its id. The catalog index is dropped because it doesn't describe the change.
 */
function internChange(database: Database, { index: _, ...change }: Change): number {
  const body = JSON.stringify(change);
  const digest = createHash('sha256').update(body).digest();
  const existing = database.get<{ id: number }>('SELECT id FROM change_text WHERE digest = ?', digest);
  const sql = 'INSERT INTO change_text (digest, body) VALUES (?, ?) RETURNING id';
  return (existing ?? (database.get<{ id: number }>(sql, digest, body) as { id: number })).id;
}

/** Returns when a use last changed something on a host, if that was after `since`. */
export const lastChangeOf = (database: Database, use: string, host: HostName, since: number): number | undefined =>
  database.get<{ at: number | null }>(
    'SELECT max(at) AS at FROM changed_host JOIN made_change ON id = change WHERE host = ? AND at > ? AND node = ?',
    ...[host, since, use],
  )?.at ?? undefined;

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

type Conditions = readonly (readonly [sql: string, ...values: (string | number)[]])[];

/** Up to this many host names are looked up by index. For longer lists, the query scans the change's hosts instead. */
const MAX_HOST_LOOKUPS = 20;

const hostFilters = ({ hosts, since, until }: HostTimeFilter): Conditions => [
  ...(since === undefined ? [] : [['at >= ?', since] as const]),
  ...(until === undefined ? [] : [['at < ?', until] as const]),
  ...(hosts === undefined
    ? []
    : [
        [
          `${hosts.length > MAX_HOST_LOOKUPS ? '+' : ''}host IN (SELECT value FROM json_each(?))`,
          JSON.stringify(hosts),
        ] as const,
      ]),
];

/** Matches changes in the same group: same run, resource and action. The diff may vary between hosts. */
const SAME_GROUP = ['run', 'node', 'resource', 'action', 'outcome', 'corrects']
  .map((column) => `kin.${column} = made.${column}`)
  .join(' AND ');

const groupCondition = ({ each: ungrouped, like }: Wanted): string =>
  ungrouped === true || like !== undefined ? 'kin.id = made.id' : SAME_GROUP;

/** Returns conditions on the hosts and times of any change in the group. */
const groupFilters = ({ hosts, since, until }: HostTimeFilter): Conditions => [
  ...(since === undefined ? [] : [['kin.last >= ?', since] as const]),
  ...(until === undefined ? [] : [['kin.first < ?', until] as const]),
  ...hostFilters({ hosts, since, until }),
];

function conditionsOf(wanted: Wanted): Conditions {
  const { site, use, resource, corrects, like, since, until } = wanted;
  const [within, kin] = [groupFilters(wanted), groupCondition(wanted)];
  return [
    // Cheap pre-filters, implied by the last condition.
    ...(since === undefined ? [] : [['(run.finished IS NULL OR run.finished >= ?)', since] as const]),
    ...(until === undefined ? [] : [['run.started < ?', until] as const]),
    ...(corrects === undefined ? [] : [['corrects = ?', corrects ? 1 : 0] as const]),
    ...(site === undefined ? [] : [['run.site = ?', site] as const]),
    ...(use === undefined ? [] : [['(node = ? OR substr(node, 1, length(?) + 1) = ?)', use, use, `${use}.`] as const]),
    ...(resource === undefined ? [] : [['instr(lower(resource), lower(?)) > 0', resource] as const]),
    ...(like === undefined
      ? []
      : [[`EXISTS (SELECT 1 FROM made_change AS kin WHERE kin.id = ? AND ${SAME_GROUP})`, like] as const]),
    ...(kin === SAME_GROUP
      ? [[`NOT EXISTS (SELECT 1 FROM made_change AS kin WHERE ${SAME_GROUP} AND kin.id < made.id)`] as const]
      : []),
    ...(within.length === 0
      ? []
      : [
          [
            `EXISTS (SELECT 1 FROM made_change AS kin CROSS JOIN changed_host ON change = kin.id
             WHERE ${kin} AND ${sqlOf(within)})`,
            ...valuesOf(within),
          ] as const,
        ]),
  ];
}

const sqlOf = (conditions: Conditions): string => conditions.map(([sql]) => sql).join(' AND ');
const valuesOf = (conditions: Conditions): (string | number)[] => conditions.flatMap(([, ...values]) => values);

/** Returns the id of the latest change, or 0 if there is none. */
export const latestChangeId = (database: Database): number =>
  database.get<{ id: number | null }>('SELECT max(id) AS id FROM made_change')?.id ?? 0;

/** Returns the ids of matching changes in an id range, newest first. Each group is represented by its first change. */
export const findChangeIds = (
  database: Database,
  wanted: Wanted,
  { from, before, most }: { readonly from: number; readonly before: number; readonly most: number },
): readonly number[] => {
  const conditions: Conditions = [['made.id >= ?', from], ['made.id < ?', before], ...conditionsOf(wanted)];
  const sql = `SELECT made.id FROM made_change AS made JOIN run ON run.id = made.run
    WHERE ${sqlOf(conditions)} ORDER BY made.id DESC LIMIT ?`;
  return database.all<{ id: number }>(sql, ...valuesOf(conditions), most).map(({ id }) => id);
};

/**
 * Summary of a group of changes: number of variants, number of hosts and time range. `id` is the first matching change.
 */
export type ChangeGroupSummary = Pick<MadeChange, 'id' | 'count' | 'first' | 'last' | 'versions'>;

/** Returns the group summary for each change id. */
export const changeGroupSummaries = (
  database: Database,
  ids: readonly number[],
  wanted: Wanted,
): ReadonlyMap<number, ChangeGroupSummary> => {
  const conditions: Conditions = [
    ['made.id IN (SELECT value FROM json_each(?))', JSON.stringify(ids)],
    ...groupFilters(wanted),
  ];
  const rows = database.all<ChangeGroupSummary & { readonly head: number }>(
    `SELECT head, min(id) AS id, sum(hosts) AS count, min(begun) AS first, max(ended) AS last, count(*) AS versions FROM (
       SELECT made.id AS head, kin.id AS id, count(*) AS hosts, min(at) AS begun, max(at) AS ended
       FROM made_change AS made CROSS JOIN made_change AS kin ON ${groupCondition(wanted)} CROSS JOIN changed_host ON change = kin.id
       WHERE ${sqlOf(conditions)} GROUP BY made.id, kin.id)
     GROUP BY head`,
    ...valuesOf(conditions),
  );
  return new Map(rows.map(({ head, ...extent }) => [head, extent]));
};

/** A change without its hosts. */
export type AppliedChangeRow = Omit<MadeChange, keyof ChangeGroupSummary | 'hosts'>;

/** @throws Error if there is no change with this id */
export function appliedChangeRow(database: Database, id: number): AppliedChangeRow {
  const row = database.get<
    Omit<AppliedChangeRow, 'change' | 'corrects'> & { readonly body: string; readonly corrects: number }
  >(
    `SELECT run, site, operator, node AS "of", corrects, made.outcome, body
     FROM made_change AS made JOIN run ON run.id = made.run JOIN change_text ON change_text.id = made.text WHERE made.id = ?`,
    id,
  );
  if (row === undefined) throw new Error(`change ${id} not found`);
  const { body, corrects, ...rest } = row;
  return { ...rest, corrects: corrects === 1, change: JSON.parse(body) as AppliedChangeRow['change'] };
}

interface HostRow {
  readonly node: string;
  readonly host: HostName;
  readonly at: number;
  readonly duration: number;
  readonly fault: string | null;
}

/** Returns a page of the hosts affected by a change, sorted by name and starting after `after`. */
export function hostsOfChange(
  database: Database,
  id: number,
  {
    after = '',
    most,
    hosts,
    ...times
  }: HostTimeFilter & { readonly after?: string | undefined; readonly most: number },
): readonly ChangedHost[] {
  // Filter a long host list here: a page fills quickly, and SQLite would parse the list again for every change.
  const hasManyHosts = hosts !== undefined && hosts.length > MAX_HOST_LOOKUPS;
  const names = hasManyHosts ? new Set(hosts) : undefined;
  const conditions: Conditions = [
    ['change = ?', id],
    ['host > ?', after],
    ...hostFilters(hasManyHosts ? times : { ...times, hosts }),
  ];
  const rows = database.each<HostRow>(
    `SELECT node, host, at, duration, fault FROM changed_host JOIN made_change ON made_change.id = change
     WHERE ${sqlOf(conditions)} ORDER BY host`,
    ...valuesOf(conditions),
  );
  const found: ChangedHost[] = [];
  for (const { node, host, at, duration, fault } of rows) {
    if (names?.has(host) === false) continue;
    const failure = fault === null ? {} : { fault: JSON.parse(fault) as Fault };
    if (found.push({ host, at, instance: instanceId(node, host), durationMs: duration, ...failure }) === most) break;
  }
  return found;
}
