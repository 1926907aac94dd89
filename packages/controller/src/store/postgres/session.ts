import pg from 'pg';
import { Mutex } from '../../mutex.ts';
import type { Result } from '../core/engine.ts';
import { toParameter, types } from './values.ts';

const CONNECT_TIMEOUT_MS = 3_000;
const MAX_PARAMETERS = 65_535;

/** The database could not be reached, or cannot accept the statement right now. The statement may have been executed. */
export class ConnectionLost extends Error {}

/** Connection errors, shutdowns, cancellations, lock timeouts, deadlocks, too many connections, and read-only replicas. */
const TRANSIENT_STATES = /^(08|57|40|55P03|53300|25006|25P0[34])/;

/**
 * One connection, opened on demand. It keeps no state between transactions, so it works through a pooler. Statements
 * run one at a time, and each has a deadline, because a connection can also die silently.
 */
export class Session {
  readonly #url: string;
  readonly #timeoutMs: number;
  readonly #mutex = new Mutex();
  #client: pg.Client | undefined;
  #isClosed = false;
  /** The number of statements that are running or waiting. */
  load = 0;

  constructor(url: string, timeoutMs: number) {
    // Without this option, the driver treats every sslmode as verify-full.
    this.#url = `${url}${url.includes('?') ? '&' : '?'}uselibpqcompat=true`;
    this.#timeoutMs = timeoutMs;
  }

  /**
   * Executes SQL, and connects first if necessary. Without parameters it may have several statements, and the result is
   * that of the last.
   * @throws ConnectionLost
   */
  execute(sql: string, parameters: readonly unknown[] = []): Promise<Result> {
    return this.#enqueue(async () => this.#query(this.#client ?? (await this.#connect()), sql, parameters));
  }

  /** Like `execute`, but never reconnects, because the statement would then run outside its transaction. */
  executeInTransaction(sql: string, parameters: readonly unknown[] = []): Promise<Result> {
    return this.#enqueue(async () => {
      if (this.#client === undefined) throw new ConnectionLost('the connection was closed');
      return this.#query(this.#client, sql, parameters);
    });
  }

  /** Drops the connection without waiting for the server. A running statement fails, and a transaction is rolled back. */
  disconnect(): void {
    this.#client?.connection.stream.destroy();
    this.#client = undefined;
  }

  close(): void {
    this.#isClosed = true;
    this.disconnect();
  }

  #enqueue(work: () => Promise<Result>): Promise<Result> {
    this.load++;
    return this.#mutex.run(work).finally(() => this.load--);
  }

  async #connect(): Promise<pg.Client> {
    if (this.#isClosed) throw new ConnectionLost('the connection was closed');
    try {
      const client = new pg.Client({
        connectionString: this.#url,
        fallback_application_name: 'rolecall',
        connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
        keepAlive: true,
        keepAliveInitialDelayMillis: 10_000,
        types,
      });
      client.on('error', () => this.#client === client && this.disconnect());
      this.#client = client;
      await client.connect();
      return client;
    } catch (cause) {
      throw this.#lost(cause);
    }
  }

  async #query(client: pg.Client, sql: string, parameters: readonly unknown[]): Promise<Result> {
    // The server would report this as a connection error.
    if (parameters.length > MAX_PARAMETERS) throw new RangeError(`a statement has ${parameters.length} parameters`);
    let isPending = true;
    // Let a reply that arrived during an event-loop stall be read first.
    const timer = setTimeout(() => setImmediate(() => isPending && this.disconnect()), this.#timeoutMs);
    try {
      const last = [await client.query(sql, parameters.map(toParameter))].flat().at(-1);
      return { rows: last?.rows ?? [], changes: last?.rowCount ?? 0 };
    } catch (error) {
      const isTransient =
        error instanceof pg.DatabaseError ? TRANSIENT_STATES.test(error.code ?? '') : this.#client !== client;
      throw isTransient ? this.#lost(error) : error;
    } finally {
      isPending = false;
      clearTimeout(timer);
    }
  }

  #lost(cause: unknown): ConnectionLost {
    this.disconnect();
    const { message, code } = cause as NodeJS.ErrnoException;
    return new ConnectionLost(message || code, { cause });
  }
}
