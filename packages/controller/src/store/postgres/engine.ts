import { setTimeout as sleep } from 'node:timers/promises';
import { type Engine, type Execute, storeClosed } from '../core/engine.ts';
import { ConnectionLost, Session } from './session.ts';

const READ_CONNECTIONS = 3;
/** Only a guard against a connection that has died silently. The lease usually notices that much sooner. */
const STATEMENT_TIMEOUT_MS = 120_000;
const RETRY_MS = 200;
/** A statement that still fails after this long gives up the leadership, even if the lease can be renewed. */
const MAX_OUTAGE_MS = 60_000;

/** The right to write. */
export interface Fence {
  /** Increases with every change of leader. */
  readonly epoch: number;
  /** The number of transactions that leaders have committed. */
  readonly commits: number;
}

/** Ends the transaction that holds the fence of an epoch. Its client may be frozen, or gone without closing it. */
export const evictWriter = (epoch: number): string =>
  `SELECT pg_terminate_backend(pid) FROM pg_stat_activity, write_fence
   WHERE epoch = ${epoch} AND backend_xid = write_fence.xmax AND pid <> pg_backend_pid()`;

/**
 * The leader's connections to PostgreSQL. During an outage, reads and writes wait instead of failing. Every transaction
 * locks the fence row and checks its epoch, so a former leader cannot write.
 */
export class PostgresEngine implements Engine {
  readonly dialect = 'postgres';
  readonly #epoch: number;
  readonly #writer: Session;
  readonly #readers: readonly Session[];
  readonly #closed = new AbortController();
  #commits: number;

  constructor(url: string, { epoch, commits }: Fence) {
    this.#epoch = epoch;
    this.#commits = commits;
    this.#writer = new Session(url, STATEMENT_TIMEOUT_MS);
    this.#readers = Array.from({ length: READ_CONNECTIONS }, () => new Session(url, STATEMENT_TIMEOUT_MS));
  }

  /** Aborted when the engine has closed, with a sentence as the reason. It closes itself if it can no longer write. */
  get closed(): AbortSignal {
    return this.#closed.signal;
  }

  get commits(): number {
    return this.#commits;
  }

  readonly read: Execute = (sql, parameters) =>
    this.#retry(() => this.#readers.reduce((a, b) => (b.load < a.load ? b : a)).execute(sql, parameters));

  readonly write: Execute = (sql, parameters) => this.#writer.executeInTransaction(sql, parameters);

  async transact<T>(work: () => Promise<T>): Promise<T> {
    /** Set while it is unknown whether this attempt was committed. */
    let attempt: { readonly result: T } | undefined;
    const run = async (isRetry: boolean): Promise<T> => {
      if (isRetry) await this.#writer.execute(evictWriter(this.#epoch));
      try {
        const commits = await this.#begin(this.#commits + (attempt === undefined ? 0 : 1));
        if (commits === this.#commits) attempt = undefined;
        // If only the reply to COMMIT was lost, the work is stored. Committing again waits for its replication.
        attempt ??= { result: await work() };
        await this.write(`UPDATE write_fence SET commits = ${this.#commits + 1}; COMMIT`, []);
      } catch (error) {
        await this.write('ROLLBACK', []).catch(() => this.#writer.disconnect());
        throw error;
      }
      this.#commits++;
      return attempt.result;
    };
    return this.#retry(run).catch(async (error: Error) => {
      if (attempt === undefined) throw error;
      // The caches may no longer match the database, so start again from what it has.
      await this.close(`the outcome of a commit is unknown: ${error.message}`);
      throw storeClosed();
    });
  }

  /** Replaces the connections, which may lead to a server that is gone. Running statements are tried again. */
  reconnect(): void {
    for (const session of [this.#writer, ...this.#readers]) session.disconnect();
  }

  /** Disconnects at once. Running and later statements fail with `store_closed`. */
  async close(reason = 'the store was closed'): Promise<void> {
    this.#closed.abort(reason);
    for (const session of [this.#writer, ...this.#readers]) session.close();
  }

  async #begin(maxCommits: number): Promise<number> {
    const { rows } = await this.#writer.execute(
      `BEGIN ISOLATION LEVEL READ COMMITTED; SELECT commits FROM write_fence WHERE epoch = ${this.#epoch} FOR UPDATE`,
    );
    const commits = (rows[0] as Pick<Fence, 'commits'> | undefined)?.commits;
    if (commits !== undefined && commits >= this.#commits && commits <= maxCommits) return commits;
    await this.close(
      commits === undefined ? 'another controller has taken over' : 'the database has lost or gained commits',
    );
    throw storeClosed();
  }

  async #retry<T>(work: (isRetry: boolean) => Promise<T>): Promise<T> {
    let failedAt: number | undefined;
    while (!this.closed.aborted) {
      try {
        return await work(failedAt !== undefined);
      } catch (error) {
        if (!(error instanceof ConnectionLost)) throw error;
        failedAt ??= performance.now();
        if (performance.now() - failedAt > MAX_OUTAGE_MS)
          await this.close(`the database keeps failing: ${error.message}`);
        if (!this.closed.aborted) await sleep(RETRY_MS);
      }
    }
    throw storeClosed();
  }
}
