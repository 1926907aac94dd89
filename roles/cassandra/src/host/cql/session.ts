import { ProgramError } from '@rolecall/roles/program';

/** The codes in this directory come from Cassandra's native_protocol_v4.spec. */
export const CONSISTENCY = {
  ANY: 0,
  ONE: 1,
  TWO: 2,
  QUORUM: 4,
  ALL: 5,
  LOCAL_QUORUM: 6,
  EACH_QUORUM: 7,
  LOCAL_ONE: 10,
};
export type Consistency = keyof typeof CONSISTENCY;

export const BAD_CREDENTIALS = 0x100;
export const INVALID_QUERY = 0x2200;
export const REPLY_TIMEOUT_MS = 60_000;

export interface ColumnType {
  readonly code: number;
  /** The element type of a list or a set, or the key and value types of a map. */
  readonly info?: ColumnType | readonly ColumnType[];
}

/** A value as the server sent it. */
export interface Cell {
  readonly type: ColumnType;
  readonly bytes: Buffer | null;
}

export interface Query {
  readonly statement: string;
  readonly consistency: Consistency;
  /** Without it, the result is not paged. */
  readonly pageSize?: number | undefined;
  readonly pageState?: Buffer | undefined;
}

export interface Page {
  readonly rows: readonly (readonly Cell[])[];
  /** Set if another page follows. */
  readonly pageState?: Buffer | undefined;
  readonly changedSchema?: boolean;
}

/** One connection to one member. It sends one query at a time, and never repeats it. */
export interface Session extends Disposable {
  send(query: Query): Promise<Page>;
}

/** An error that Cassandra replied with. */
export class ServerError extends ProgramError {
  readonly code: number;

  constructor(host: string, message: string, code: number) {
    super(`cassandra-cql: ${host}: ${message} (${code.toString(16).padStart(4, '0')})`);
    this.code = code;
  }
}

export const isLoginRejected = (error: unknown): boolean =>
  error instanceof ServerError && error.code === BAD_CREDENTIALS;
