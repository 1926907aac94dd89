import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { restoreHint } from '@rolecall/protocol/restore-hint';
import type { Database } from './core/database.ts';
import { damagedStore } from './disk/damage.ts';
import { POSITION_FILE } from './disk/data-directory.ts';
import { findDamage, findEmptyFile, NO_TABLES } from './disk/integrity.ts';
import { openSqlite } from './sqlite/engine.ts';

/** A controller creates these after its store, so any one of them proves that a store existed. */
const KEY_FILES = ['ca/ca.key', 'secrets.key', 'operator.token'];

/**
 * Generating a new CA would lock out every host or split the clusters that trust it, while the controller looked
 * healthy.
 */
const AUTHORITY_FILES = ['ca/ca.key', 'services-ca/signing'];

/**
 * Verifies and opens the store in a data directory, or creates one if no controller has run there.
 * @throws ControllerError `damaged_store`, `missing_key`
 */
export async function openStore(data: string): Promise<Database> {
  const file = join(data, 'store.db');
  if (!existsSync(file) && existsSync(join(data, POSITION_FILE))) {
    throw new ControllerError('wrong_database', `${data} belongs to a controller that uses PostgreSQL`, {
      hint: 'Specify the database with --database-file, --database or ROLECALL_DATABASE.',
    });
  }
  const keys = KEY_FILES.filter((name) => existsSync(join(data, name)));
  const damage = findDamage(file);
  const isNew = keys.length === 0 && (damage === NO_TABLES || findEmptyFile(file) !== undefined);
  if (damage !== undefined && !isNew) throw damagedStore(data, damage);
  const database = await openSqlite(file);
  const missing = AUTHORITY_FILES.map((name) => join(data, name)).find((path) => !existsSync(path));
  if (keys.length > 0 && missing !== undefined && (await database.get('SELECT 1 FROM identity')) !== undefined) {
    await database.close();
    throw new ControllerError('missing_key', `${missing} is missing, and enrolled hosts depend on it`, {
      hint: `Put the file back, or restore a backup. ${restoreHint(data)}`,
    });
  }
  return database;
}

/** @throws ControllerError `wrong_database` */
export function refuseSqliteStore(data: string): void {
  if (!existsSync(join(data, 'store.db'))) return;
  throw new ControllerError('wrong_database', `${data} has an SQLite store, but a database URL was given`, {
    hint: 'Omit the URL, or move the store with: controller data migrate --to postgres',
  });
}
