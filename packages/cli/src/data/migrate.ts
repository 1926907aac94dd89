import { join } from 'node:path';
import { FORMER_STORE, migrateToPostgres, migrateToSqlite } from '@rolecall/controller/backup';
import { dataFolder } from '@rolecall/controller/data-directory';
import { describeUrl } from '@rolecall/controller/options';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Context } from '../context.ts';
import { type DatabaseOptions, databaseUrl } from '../options/database-options.ts';

export interface MigrateOptions extends DatabaseOptions {
  readonly to: string;
}

/** Moves a stopped installation between SQLite and PostgreSQL, and prints the next steps. */
export async function migrateData(context: Context, options: MigrateOptions): Promise<void> {
  const data = dataFolder(context.options.data, context.environment);
  const url = databaseUrl(options, context.environment);
  // The value is not repeated, because it may be a URL with a password.
  if (!['postgres', 'sqlite'].includes(options.to) || url === undefined) {
    throw new ControllerError('usage', 'specify --to postgres or --to sqlite, and the PostgreSQL database', {
      hint: 'For example: controller data migrate --to postgres --database-file /etc/rolecall-database',
    });
  }
  const toPostgres = options.to === 'postgres';
  const { rows, blobs } = await (toPostgres ? migrateToPostgres : migrateToSqlite)(data, url);
  const next = toPostgres
    ? [
        `The old store is now ${join(data, FORMER_STORE)}. Delete it once you have a backup.`,
        'Start the controller with --database-file or --database.',
      ]
    : [
        'The PostgreSQL database keeps its data, but no controller will use it again.',
        'Start the controller without a database URL.',
      ];
  context.stdout.write(
    `Copied and verified ${rows} rows and ${blobs} blobs in ${toPostgres ? describeUrl(url) : data}.\n${next.join('\n')}\n`,
  );
}
