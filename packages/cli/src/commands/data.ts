import type { Command } from 'commander';
import type { Context } from '../context.ts';
import type { BackupOptions } from '../data/backup.ts';
import type { OpenOptions } from '../data/keys.ts';
import type { MigrateOptions } from '../data/migrate.ts';
import type { RestoreOptions } from '../data/restore.ts';
import type { Define } from '../define.ts';
import { addDatabaseOptions } from '../options/database-options.ts';
import { parameterOptions } from '../options/site-parameters.ts';

type WithData<Options> = Options & { readonly data?: string };

/** `controller data …`: backups and retention for the controller's own data, as opposed to cluster data. */
export const define: Define = (command, context) => {
  addDatabaseOptions(command.command('backup <file>'))
    .description('back up all controller data to one file, without downtime (- for standard output)')
    .option('--recipient <age1…>', 'encrypt to this age public key; may be repeated', collect)
    .option('--passphrase-file <file>', 'encrypt with the passphrase in this file')
    .option('--without <what>', 'pass "artifacts" to exclude uploaded files')
    .option('--allow-incomplete', 'write the backup even if keys or files are missing from the data directory')
    .option('--data <directory>', "the controller's data directory on this machine")
    .action(async (file: string, options: WithData<BackupOptions>) => {
      const { backUp } = await import('../data/backup.ts');
      await backUp(withDataOption(context, options.data), file, options);
    });
  withKeys(command.command('check <file>'))
    .description('check that a backup is complete and its store is intact (- for standard input)')
    .action(async (file: string, options: OpenOptions) => {
      const { checkBackup } = await import('../data/restore.ts');
      await checkBackup(context, file, options);
    });
  addDatabaseOptions(withKeys(command.command('restore <file>')))
    .description('restore a data directory from a backup, for a controller on a new machine (- for standard input)')
    .option('--data <directory>', 'the target directory; must be empty or not exist')
    .option('--new-hosts', 'all hosts are lost too: revoke them, and forget their addresses')
    .action(async (file: string, options: WithData<RestoreOptions>) => {
      const { restoreData } = await import('../data/restore.ts');
      await restoreData(withDataOption(context, options.data), file, options);
    });
  command
    .command('keygen <file>')
    .description("create a recovery key for the controller's backups in a site's repository")
    .action(async (file: string) => (await import('../data/keygen.ts')).generateKey(context, file));
  addDatabaseOptions(command.command('migrate'))
    .description(
      'move all data from SQLite to PostgreSQL or back, and verify the copy; all controllers must be stopped',
    )
    .requiredOption('--to <postgres|sqlite>', 'where the data goes')
    .option('--data <directory>', "the controller's data directory on this machine")
    .action(async (options: WithData<MigrateOptions>) => {
      const { migrateData } = await import('../data/migrate.ts');
      await migrateData(withDataOption(context, options.data), options);
    });
  defineRetention(command, context);
};

const defineRetention: Define = (command, context) => {
  const load = () => import('../data/retention.ts');
  command
    .command('status')
    .description("show the size, integrity and retention period of the controller's store")
    .option('--json', 'output as JSON')
    .action(async (options: { readonly json?: boolean }) => (await load()).showStatus(context, options));
  command
    .command('retention <duration>')
    .description('set how long runs and commands are kept, for example 90d, or forever')
    .action(async (duration: string) => (await load()).setRetention(context, duration));
  command
    .command('prune')
    .description('delete expired history and unused blobs now (runs automatically every six hours)')
    .action(async () => (await load()).pruneNow(context));
  command
    .command('compact')
    .description('shrink the store file; the controller must be stopped')
    .option('--data <directory>', "the controller's data directory on this machine")
    .action(async (options: WithData<object>) => (await load()).compactStore(withDataOption(context, options.data)));
};

const withKeys = (command: Command): Command =>
  parameterOptions(command)
    .option('--site <file>', 'read from this site\'s repository; the argument is then "latest" or a backup\'s id')
    .option('--identity <file>', 'decrypt with this key file from data keygen or age-keygen')
    .option('--passphrase-file <file>', 'decrypt with the passphrase in this file');

const collect = (value: string, previous: readonly string[] = []): readonly string[] => [...previous, value];

/** Lets `--data` appear after these subcommands as well as before them. */
const withDataOption = (context: Context, data: string | undefined): Context =>
  data === undefined ? context : { ...context, options: { ...context.options, data } };
