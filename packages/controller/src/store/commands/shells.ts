import type { Fault, HostName, TerminalSize } from '@rolecall/protocol';
import { parseColumn } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { isIn, matchesGiven, orZero } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';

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

const selectShells = ({ query }: Reader) =>
  query
    .selectFrom('shell')
    .innerJoin('command', 'command.id', 'shell.id')
    .select([
      'shell.id',
      'host',
      'operator',
      'argv',
      'tty',
      'started',
      'ended',
      'exit_code as exitCode',
      'signal',
      'fault',
    ])
    .select(({ selectFrom }) =>
      orZero(
        selectFrom('output_stream')
          .select(({ fn }) => fn.sum('bytes').as('bytes'))
          .whereRef('of', '=', 'shell.id'),
      ).as('recorded'),
    );

const asShell = (row: Row): StoredShell => ({
  ...row,
  argv: JSON.parse(row.argv) as string[],
  tty: row.tty === 1,
  fault: parseColumn<Fault>(row.fault) ?? null,
});

/** Call after `addCommand` with the same id. */
export const addShell = defineStatement(({ query }: Transaction, id: string, tty: boolean) =>
  query.insertInto('shell').values({ id, tty: Number(tty) }),
);

/** Records a terminal resize. `number` counts from 1. */
export const addShellSize = defineStatement(
  ({ query }: Transaction, id: string, number: number, { columns, rows }: TerminalSize) =>
    query.insertInto('shell_size').values({ shell: id, number, at: Date.now(), columns, rows }),
);

const shellRows = defineLookup(
  (reader, ids) => selectShells(reader).where(isIn(reader, 'shell.id', ids)),
  ({ id }) => id,
);

export const shellOf = async (reader: Reader, id: string): Promise<StoredShell | undefined> =>
  (await shellRows(reader, id)).map(asShell)[0];

export const openShells = async (reader: Reader): Promise<readonly StoredShell[]> =>
  (await selectShells(reader).where('ended', 'is', null).orderBy('shell.key').execute()).map(asShell);

/** Returns the sessions that match the filter, newest first. */
export async function listShells(
  reader: Reader,
  {
    id,
    host,
    operator,
  }: { readonly id?: string | undefined; readonly host?: HostName | undefined; readonly operator?: string },
  limit: number,
): Promise<readonly StoredShell[]> {
  const matching = selectShells(reader).where(matchesGiven({ 'shell.id': id, host, operator }));
  return (await matching.orderBy('shell.key', 'desc').limit(limit).execute()).map(asShell);
}

export interface StoredSize extends TerminalSize {
  readonly at: number;
}

/** Returns a session's terminal sizes, skipping the first `number`. */
export const sizesAfter = ({ query }: Reader, id: string, number: number): Promise<StoredSize[]> =>
  query
    .selectFrom('shell_size')
    .select(['at', 'columns', 'rows'])
    .where('shell', '=', id)
    .where('number', '>', number)
    .orderBy('number')
    .execute();
