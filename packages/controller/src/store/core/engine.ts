import { ControllerError } from '@rolecall/protocol/controller-error';

export type Dialect = 'sqlite' | 'postgres';

export interface Result {
  readonly rows: unknown[];
  /** The number of rows that were inserted, updated or deleted. */
  readonly changes: number;
}

/** Executes one statement. An array is bound as a single parameter: see `isIn`. */
export type Execute = (sql: string, parameters: readonly unknown[]) => Promise<Result>;

/** The connection to a database. */
export interface Engine {
  readonly dialect: Dialect;
  /** Executes a statement outside the transaction. It sees only committed data. */
  readonly read: Execute;
  /** Executes a statement in the current transaction. */
  readonly write: Execute;
  /**
   * Runs `work` in a transaction, and resolves once that is durable. Calls must not overlap. After a lost connection
   * `work` runs again, but only one attempt is ever committed.
   */
  transact<T>(work: () => Promise<T>): Promise<T>;
  close(): Promise<void>;
}

export const storeClosed = (): ControllerError =>
  new ControllerError('store_closed', 'the controller has stopped, or is no longer the leader', { hint: 'Try again.' });

export const isStoreClosed = (error: unknown): boolean =>
  error instanceof ControllerError && error.code === 'store_closed';
