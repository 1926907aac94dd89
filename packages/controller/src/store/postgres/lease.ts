import pg from 'pg';
import { defineWrite } from '../core/write.ts';
import { evictWriter, type Fence } from './engine.ts';
import { checkUsable } from './installation.ts';
import { Session } from './session.ts';

const STATEMENT_TIMEOUT_MS = 3_000;
/** Agents keep the address of a stopped controller for this long. */
const FORGET_AFTER_MS = 86_400_000;
const MAX_CONTROLLERS = 100;
export const NOW = '(extract(epoch FROM now()) * 1000)::bigint';

export const READ_LEASE = `SELECT leader_lease.epoch, holder, renewals, successor, timeline, commits,
  timeline > settled_timeline AS rewound FROM leader_lease, write_fence`;

/** How far a database has come. It never decreases, unless the database has lost commits. */
export interface Position {
  readonly timeline: number;
  readonly commits: number;
}

export interface LeaseState extends Fence, Position {
  readonly holder: string | null;
  readonly renewals: number;
  readonly successor: string | null;
  /** 1 if commits were lost, and no leader has recovered from that yet. */
  readonly rewound: 0 | 1;
}

/** One process of a controller. */
export interface Candidate {
  readonly id: string;
  readonly name: string;
  readonly url: string;
  /** All of its URLs, separated by commas. */
  readonly addresses: string;
  readonly version: string;
}

export interface ControllerRow extends Candidate {
  readonly problem: string | null;
  readonly seen: number;
  readonly silentMs: number;
  readonly stopped: 0 | 1;
}

const literal = (text: string | null): string => (text === null ? 'NULL' : pg.escapeLiteral(text));

/**
 * The statements that elect a leader. Each is sent as a single message, without parameters, so that the server commits
 * it on its own. A controller that freezes at any moment therefore holds no lock on the lease.
 */
export class Lease {
  readonly #session: Session;
  readonly #id: string;

  constructor(url: string, id: string) {
    this.#session = new Session(url, STATEMENT_TIMEOUT_MS);
    this.#id = literal(id);
  }

  async read(): Promise<LeaseState> {
    const { rows } = await this.#session.execute(READ_LEASE);
    return rows[0] as LeaseState;
  }

  /** Records that this controller is alive, and renews the lease of `epoch`. Returns all controllers, the latest first. */
  async beat(
    { name, url, addresses, version }: Candidate,
    problem: string | null,
    epoch = -1,
  ): Promise<readonly ControllerRow[]> {
    const { rows } = await this.#write(
      `UPDATE leader_lease SET renewals = renewals + 1 WHERE epoch = ${epoch} AND holder = ${this.#id};
       INSERT INTO controller (name, url, addresses, id, version, problem, seen, stopped)
         VALUES (${literal(name)}, ${literal(url)}, ${literal(addresses)},
           ${this.#id}, ${literal(version)}, ${literal(problem)}, ${NOW}, false)
         ON CONFLICT (name, url) DO UPDATE
         SET addresses = excluded.addresses, id = excluded.id,
           version = excluded.version, problem = excluded.problem, seen = excluded.seen, stopped = false;
       DELETE FROM controller WHERE ${epoch} >= 0 AND seen < ${NOW} - ${FORGET_AFTER_MS};
       SELECT name, url, addresses, id, version, problem, seen, stopped, ${NOW} - seen AS "silentMs"
         FROM controller ORDER BY seen DESC LIMIT ${MAX_CONTROLLERS}`,
    );
    return rows as ControllerRow[];
  }

  /**
   * Takes the lease, unless it has changed since `seen`. From then on, the previous leader cannot write. The epoch is
   * at least the current time, so that it is not used twice even if the database loses commits.
   */
  async acquire(seen: LeaseState): Promise<Fence | undefined> {
    const { rows } = await this.#write(
      `${evictWriter(seen.epoch)} AND (SELECT renewals FROM leader_lease) = ${seen.renewals};
       WITH taken AS (
         UPDATE leader_lease SET epoch = greatest(epoch + 1, ${NOW}), holder = ${this.#id}, successor = NULL
         WHERE epoch = ${seen.epoch} AND renewals = ${seen.renewals} AND timeline = ${seen.timeline} AND moved_to IS NULL RETURNING epoch)
       UPDATE write_fence SET epoch = taken.epoch FROM taken RETURNING write_fence.epoch, commits`,
    );
    return rows[0] as Fence | undefined;
  }

  /** Lets a standby take over without waiting. Does nothing if this controller does not hold the lease. */
  async release(successor: string | null = null): Promise<void> {
    await this.#write(
      `UPDATE leader_lease SET holder = NULL, successor = ${literal(successor)}, renewals = renewals + 1
       WHERE holder = ${this.#id}`,
    );
  }

  async markStopped(): Promise<void> {
    await this.#write(`UPDATE controller SET stopped = true WHERE id = ${this.#id}`);
  }

  /**
   * Records that the database is at `found`, although it had reached `reached` by the time `seenAt`. The new timeline
   * dates from then and not from now, so that it does not outrank a backup that has since been restored elsewhere.
   */
  async markRewound(found: Position, reached: Position, seenAt: number): Promise<void> {
    await this.#write(
      `UPDATE leader_lease SET timeline = ${Math.max(reached.timeline + 1, seenAt)} WHERE timeline = ${found.timeline}`,
    );
  }

  /** @throws ControllerError `newer_store`, `wrong_database` */
  checkUsable(): Promise<void> {
    return checkUsable((sql) => this.#session.execute(sql));
  }

  close(): void {
    this.#session.close();
  }

  /** The lock timeout keeps abandoned statements from piling up on the server. */
  #write(sql: string): ReturnType<Session['execute']> {
    return this.#session.execute(
      `SET TRANSACTION ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = 2000; ${sql}`,
    );
  }
}

/** Commit it together with the recovery from lost commits. */
export const markTimelineSettled = defineWrite(({ execute }, timeline: number) =>
  execute('UPDATE write_fence SET settled_timeline = $1', [timeline]),
);
