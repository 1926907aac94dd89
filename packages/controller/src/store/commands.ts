import type { Fault, HostName } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Span } from './connection-events.ts';
import type { Database } from './database.ts';

/** An ad-hoc command on one host. */
export interface NewCommand {
  readonly id: string;
  readonly host: HostName;
  readonly operator: string;
  readonly argv: readonly string[];
}

export const addCommand = defineWrite((database: Database, { id, host, operator, argv }: NewCommand): number =>
  database.run(
    'INSERT INTO command (id, host, operator, argv, started) VALUES (?, ?, ?, ?, ?)',
    id,
    host,
    operator,
    JSON.stringify(argv),
    Date.now(),
  ),
);

/** Returns the host that a command was sent to, or undefined if the id is unknown. */
export const hostOfCommand = (database: Database, id: string): HostName | undefined =>
  database.get<{ host: HostName }>('SELECT host FROM command WHERE id = ?', id)?.host;

export const endCommand = defineWrite(
  (
    database: Database,
    id: string,
    { exitCode, signal, fault }: { exitCode: number | null; signal: string | null; fault?: Fault | undefined },
  ): number =>
    database.run(
      'UPDATE command SET ended = ?, exit_code = ?, signal = ?, fault = ? WHERE id = ? AND ended IS NULL',
      Date.now(),
      exitCode,
      signal,
      fault === undefined ? null : JSON.stringify(fault),
      id,
    ),
);

/** An ad-hoc command and its result. Times are in epoch milliseconds. */
export interface StoredCommand {
  readonly operator: string;
  readonly argv: readonly string[];
  /** The shell id if the command was an interactive session. */
  readonly shell: string | null;
  readonly started: number;
  readonly ended: number | null;
  readonly exitCode: number | null;
  readonly signal: string | null;
  readonly fault: Fault | null;
}

/** Returns the commands started on a host within a time span, newest first. */
export const commandsOn = (
  database: Database,
  host: HostName,
  { after, until, most }: Span,
): readonly StoredCommand[] =>
  database
    .all<Omit<StoredCommand, 'argv' | 'fault'> & { readonly argv: string; readonly fault: string | null }>(
      `SELECT operator, argv, shell.id AS shell, started, ended, exit_code AS exitCode, signal, fault
       FROM command LEFT JOIN shell ON shell.id = command.id
       WHERE host = ? AND started > ? AND started <= ? ORDER BY started DESC, command.rowid DESC LIMIT ?`,
      ...[host, after, until, most],
    )
    .map(({ argv, fault, ...row }) => ({
      ...row,
      argv: JSON.parse(argv) as string[],
      fault: fault === null ? null : (JSON.parse(fault) as Fault),
    }));
