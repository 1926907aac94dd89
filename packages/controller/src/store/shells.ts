import type { Fault, HostName, TerminalSize } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database, Value } from './database.ts';

/** An interactive shell session. Times are in epoch milliseconds. */
export interface StoredShell {
  readonly id: string;
  readonly host: HostName;
  readonly operator: string;
  /** Empty for the login shell. */
  readonly argv: readonly string[];
  readonly tty: boolean;
  readonly started: number;
  readonly ended: number | null;
  readonly exitCode: number | null;
  readonly signal: string | null;
  readonly fault: Fault | null;
  /** Number of output bytes recorded. */
  readonly recorded: number;
}

type Row = Omit<StoredShell, 'argv' | 'tty' | 'fault'> & {
  readonly argv: string;
  readonly tty: number;
  readonly fault: string | null;
};

const SHELLS = `
  SELECT shell.id AS id, command.host AS host, operator, argv, tty, started, ended, exit_code AS exitCode, signal, fault,
    (SELECT coalesce(sum(bytes), 0) FROM output_stream WHERE of = shell.id) AS recorded
  FROM shell JOIN command ON command.id = shell.id`;

const read = (database: Database, rest: string, ...values: Value[]): readonly StoredShell[] =>
  database.all<Row>(`${SHELLS} ${rest}`, ...values).map((row) => ({
    ...row,
    argv: JSON.parse(row.argv),
    tty: row.tty === 1,
    fault: row.fault === null ? null : JSON.parse(row.fault),
  }));

/** Call after `addCommand` with the same id. */
export const addShell = defineWrite((database: Database, id: string, tty: boolean): number =>
  database.run('INSERT INTO shell (id, tty) VALUES (?, ?)', id, tty ? 1 : 0),
);

/** Records a terminal resize. `number` counts from 1. */
export const addShellSize = defineWrite(
  (database: Database, id: string, number: number, { columns, rows }: TerminalSize): number =>
    database.run(
      'INSERT INTO shell_size (shell, number, at, columns, rows) VALUES (?, ?, ?, ?, ?)',
      id,
      number,
      Date.now(),
      columns,
      rows,
    ),
);

export const shellOf = (database: Database, id: string): StoredShell | undefined =>
  read(database, 'WHERE shell.id = ?', id)[0];

export const openShells = (database: Database): readonly StoredShell[] => read(database, 'WHERE ended IS NULL');

/** Returns the sessions that match the filter, newest first. */
export const listShells = (
  database: Database,
  {
    id,
    host,
    operator,
  }: { readonly id?: string | undefined; readonly host?: HostName | undefined; readonly operator?: string },
  limit: number,
): readonly StoredShell[] =>
  read(
    database,
    `WHERE (?1 IS NULL OR shell.id = ?1) AND (?2 IS NULL OR command.host = ?2) AND (?3 IS NULL OR operator = ?3)
     ORDER BY shell.key DESC LIMIT ?4`,
    id ?? null,
    host ?? null,
    operator ?? null,
    limit,
  );

export interface StoredSize extends TerminalSize {
  readonly at: number;
}

/** Returns a session's terminal sizes, skipping the first `number`. */
export const sizesAfter = (database: Database, id: string, number: number): StoredSize[] =>
  database.all<StoredSize>(
    'SELECT at, columns, rows FROM shell_size WHERE shell = ? AND number > ? ORDER BY number',
    id,
    number,
  );
