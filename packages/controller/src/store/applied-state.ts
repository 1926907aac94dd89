import type { HostName, InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** The last applied state of one role on one host. */
export interface AppliedState {
  readonly site: string;
  readonly instance: InstanceId;
  readonly catalog: Sha256;
  /** The last run that applied it, and that run's start time in milliseconds since the epoch. */
  readonly run: RunId;
  readonly at: number;
  /**
   * The apply that introduced this version of the site. Its `created` event has the operator and the parameters. It
   * differs from `run` after a rollback or a recipe. Null if an upgrade found no such run.
   */
  readonly sourceRun: RunId | null;
  readonly bundle: Sha256 | null;
  /**
   * 1 if the agent has since reconnected with different records, for example after either side was restored from a
   * backup.
   */
  readonly mismatch: 0 | 1;
}

const SELECT = `SELECT applied.site, instance, catalog, applied.run, coalesce(started, 0) AS at, source_run AS sourceRun,
  bundle, mismatch FROM applied LEFT JOIN run ON run.id = applied.run`;
const HOST = "substr(instance, instr(instance, '@') + 1)";

/** Returns the applied state of a site, or of one of its hosts, ordered by instance. */
export const appliedStates = (database: Database, site: string, host?: HostName): readonly AppliedState[] =>
  host === undefined
    ? database.all(`${SELECT} WHERE applied.site = ? ORDER BY instance`, site)
    : database.all(`${SELECT} WHERE applied.site = ? AND ${HOST} = ? ORDER BY instance`, site, host);

export const appliedState = (database: Database, site: string, instance: InstanceId): AppliedState | undefined =>
  database.get(`${SELECT} WHERE applied.site = ? AND instance = ?`, site, instance);

/** Returns the sites that have anything on a host, even if only from a failed run. */
export const sitesOnHosts = (database: Database): readonly string[] =>
  database
    .all<{ site: string }>('SELECT site FROM applied UNION SELECT site FROM partial_write ORDER BY site')
    .map(({ site }) => site);

/** Returns the latest apply of a bundle that is not a recipe or a rollback, and came before the given term. */
export const applyOfBundle = (database: Database, site: string, bundle: Sha256, term: number): RunId | undefined =>
  database.get<{ id: RunId }>(
    `SELECT id FROM run CROSS JOIN run_event ON run = id AND seq = 1
     WHERE site = ? AND mode = 'apply' AND body ->> 'bundle' = ? AND body ->> '$.intent.is' = 'converge'
       AND body ->> 'term' < ? ORDER BY started DESC LIMIT 1`,
    ...[site, bundle, term],
  )?.id;

/** Marks the instances applied to a host since a time as unknown to its agent. A successful apply clears the mark. */
export const markMismatch = defineWrite((database: Database, host: HostName, since: number): number =>
  database.run(
    `UPDATE applied SET mismatch = 1
     WHERE ${HOST} = ? AND coalesce((SELECT started FROM run WHERE id = applied.run), 0) >= ?`,
    ...[host, since],
  ),
);

export const countMismatches = (database: Database, site: string): number =>
  database.get<{ count: number }>('SELECT count(*) AS count FROM applied WHERE site = ? AND mismatch = 1', site)
    ?.count ?? 0;
