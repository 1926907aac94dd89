import type { Fault, HostName } from '@rolecall/protocol';
import { jsonOrNull, parseColumn } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn, overwrite } from '../core/sql.ts';
import { defineBulkWrite } from '../core/write.ts';
import { isInSpan, type Span } from '../hosts/connection-events.ts';

/** An ad-hoc command on one host. */
export interface NewCommand {
  readonly id: string;
  readonly host: HostName;
  readonly operator: string;
  readonly argv: readonly string[];
}

export const addCommand = defineBulkWrite(
  { key: ({ id }: NewCommand) => `command ${id}` },
  async ({ query }, calls) => {
    const started = Date.now();
    const rows = calls.map(([{ id, host, operator, argv }]) => ({
      id,
      host,
      operator,
      argv: JSON.stringify(argv),
      started,
    }));
    await inChunks(rows, (chunk) => query.insertInto('command').values(chunk));
  },
);

const commandHosts = defineLookup(
  (reader, ids) =>
    reader.query
      .selectFrom('command')
      .select(['id', 'host'])
      .where(isIn(reader, 'id', ids)),
  ({ id }) => id,
);

/** Returns the host that a command was sent to, or undefined if the id is unknown. */
export const hostOfCommand = async (reader: Reader, id: string): Promise<HostName | undefined> =>
  (await commandHosts(reader, id))[0]?.host;

interface CommandEnd {
  readonly exitCode: number | null;
  readonly signal: string | null;
  readonly fault?: Fault | undefined;
}

/** Records a command's result, unless it already has one. */
export const endCommand = defineBulkWrite(
  { key: (id: string, _end: CommandEnd) => `command ${id}` },
  async (transaction, calls) => {
    const ends = new Map(
      calls.map(([id, { exitCode, signal, fault }]) => [
        id,
        { ended: Date.now(), exit_code: exitCode, signal, fault: jsonOrNull(fault) },
      ]),
    );
    const stored = await transaction.query
      .selectFrom('command')
      .selectAll()
      .where(isIn(transaction, 'id', [...ends.keys()]))
      .execute();
    const rows = stored.filter(({ ended }) => ended === null).map((row) => ({ ...row, ...ends.get(row.id) }));
    await inChunks(rows, (chunk) =>
      transaction.query
        .insertInto('command')
        .values(chunk)
        .onConflict(overwrite(['id'], ['ended', 'exit_code', 'signal', 'fault'])),
    );
  },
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
export async function commandsOn({ query }: Reader, host: HostName, span: Span): Promise<readonly StoredCommand[]> {
  const rows = await query
    .selectFrom('command')
    .leftJoin('shell', 'shell.id', 'command.id')
    .select(['operator', 'argv', 'shell.id as shell', 'started', 'ended', 'exit_code as exitCode', 'signal', 'fault'])
    .where('host', '=', host)
    .where(isInSpan('started', span))
    .orderBy('started', 'desc')
    .orderBy('command.id', 'desc')
    .limit(span.most)
    .execute();
  return rows.map(({ argv, fault, ...row }) => ({
    ...row,
    argv: JSON.parse(argv) as string[],
    fault: parseColumn<Fault>(fault) ?? null,
  }));
}

/** Whether an ad-hoc command or a shell that started after `since` is still running on the host. */
export const hasOpenCommand = async ({ query }: Reader, host: HostName, since: number): Promise<boolean> =>
  (await query
    .selectFrom('command')
    .select('id')
    .where('host', '=', host)
    .where('ended', 'is', null)
    .where('started', '>', since)
    .limit(1)
    .executeTakeFirst()) !== undefined;
