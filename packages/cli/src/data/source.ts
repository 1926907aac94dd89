import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { streamBackup } from '@rolecall/controller/backup';
import { dataFolder } from '@rolecall/controller/data-directory';
import { controllerVersion } from '@rolecall/controller/release';
import { lockData } from '@rolecall/controller/store';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type BackupScope, RefusedError } from '../client/client.ts';
import { selectedLogin } from '../client/contexts.ts';
import type { Context } from '../context.ts';
import { openClient } from '../open.ts';
import { type DatabaseOptions, databaseUrl } from '../options/database-options.ts';

export interface BackupSource {
  readonly content: AsyncGenerator<Uint8Array>;
  /** Notifies a running controller that the backup is stored. */
  confirm(): Promise<void>;
}

/** Opens a backup from the running controller or, if none is running locally, directly from its data directory. */
export function backupFrom(context: Context, scope: Required<BackupScope>, source: DatabaseOptions = {}): BackupSource {
  const { options, environment } = context;
  const isConfigured = (options.controller ?? environment.ROLECALL_CONTROLLER ?? selectedLogin(context)) !== undefined;
  let isOnline = false;
  // Connects only on the first read, because deriving a key from a passphrase can outlast an idle connection.
  async function* read(): AsyncGenerator<Uint8Array> {
    isOnline = isConfigured || (await isRunning(context));
    if (isOnline && (source.database ?? source.databaseFile) !== undefined)
      throw new ControllerError('usage', 'a running controller backs up its own database', {
        hint: 'Omit the database URL.',
      });
    yield* isOnline ? fromController(context, scope) : fromDirectory(context, scope, source);
  }
  return { content: read(), confirm: async () => (isOnline ? confirmStored(context) : undefined) };
}

async function confirmStored(context: Context): Promise<void> {
  try {
    const confirm = () => openClient(context).call('data.confirm', {});
    // The controller may have closed the idle connection while the file was being verified.
    await confirm().catch(confirm);
  } catch (error) {
    // An older controller needs no confirmation.
    if (error instanceof RefusedError && error.code === 'not_found') return;
    context.stderr.write(`the backup is stored, but doctor will not count it: ${(error as Error).message}\n`);
  }
}

async function* fromController(context: Context, scope: BackupScope): AsyncGenerator<Uint8Array> {
  try {
    yield* openClient(context).backup(scope);
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ECONNRESET') {
      throw new ControllerError('incomplete', 'the connection to the controller closed during the backup', {
        hint: 'Check that it is running, and search its log for "the backup failed". A file may be damaged.',
        cause,
      });
    }
    if (!(cause instanceof RefusedError) || cause.code !== 'not_found') throw cause;
    throw new ControllerError('too_old', "this controller's release does not support online backups", {
      hint: 'upgrade it, or stop it and run this command on its machine with --data',
      cause,
    });
  }
}

async function* fromDirectory(
  { options, environment }: Context,
  scope: Required<BackupScope>,
  source: DatabaseOptions,
): AsyncGenerator<Uint8Array> {
  const data = dataFolder(options.data, environment);
  const database = databaseUrl(source, environment);
  if (!existsSync(join(data, database === undefined ? 'store.db' : 'secrets.key'))) {
    throw new ControllerError('no_controller', `no running controller, and no controller data in ${data}`, {
      hint: 'specify its data directory with --data (and --database-file for PostgreSQL), or its address with --controller',
    });
  }
  const lock = lockData(data);
  try {
    const madeAgain = new Set<never>();
    yield* streamBackup(data, { database, release: controllerVersion(), url: null, madeAgain, ...scope });
  } finally {
    lock.release();
  }
}

async function isRunning(context: Context): Promise<boolean> {
  try {
    await openClient(context).call('status', {});
    return true;
  } catch (error) {
    if (error instanceof ControllerError && error.code === 'no_controller') return false;
    throw error;
  }
}
