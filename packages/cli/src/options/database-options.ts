import { ControllerError } from '@rolecall/protocol/controller-error';
import { readSavedText } from '@rolecall/protocol/saved-text';
import type { Command } from 'commander';

export interface DatabaseOptions {
  readonly database?: string;
  readonly databaseFile?: string;
}

export const addDatabaseOptions = (command: Command): Command =>
  command
    .option('--database <url>', 'a PostgreSQL URL (default: ROLECALL_DATABASE, or SQLite in the data directory)')
    .option('--database-file <file>', 'a file that contains the URL, to keep its password off the command line');

/** Returns the PostgreSQL URL, or undefined for SQLite. An empty value is an error, because it is usually a mistake. */
export function databaseUrl(
  { database, databaseFile }: DatabaseOptions,
  environment: Readonly<Record<string, string | undefined>>,
): string | undefined {
  if (database !== undefined && databaseFile !== undefined)
    throw new ControllerError('usage', '--database and --database-file cannot be used together');
  const url = databaseFile === undefined ? (database ?? environment.ROLECALL_DATABASE) : readUrl(databaseFile);
  if (url !== '') return url;
  throw new ControllerError(
    'usage',
    `${databaseFile ?? (database === '' ? '--database' : 'ROLECALL_DATABASE')} is empty`,
    {
      hint: 'Set it to a PostgreSQL URL, or leave it out to use SQLite.',
    },
  );
}

function readUrl(file: string): string {
  if (file.includes('://'))
    throw new ControllerError('usage', '--database-file takes a path. For a URL, use --database.');
  try {
    return readSavedText(file).trim();
  } catch (cause) {
    throw new ControllerError('usage', `cannot read the database URL: ${(cause as Error).message}`, { cause });
  }
}
