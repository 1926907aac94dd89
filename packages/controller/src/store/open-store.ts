import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ControllerError } from '../error.ts';
import { damagedStore, restoreHint } from './damage.ts';
import { Database } from './database.ts';
import { findDamage, findEmptyFile, NO_TABLES } from './integrity.ts';

/** A controller creates these after its store, so each of them proves that there was a store. */
const KEY_FILES = ['ca/ca.key', 'secrets.key', 'operator.token'];

/**
 * Verifies and opens the store of a data folder, or creates one if no controller has run there.
 * @throws ControllerError `damaged_store`, `missing_key`
 */
export function openStore(data: string): Database {
  const file = join(data, 'store.db');
  const keys = KEY_FILES.filter((name) => existsSync(join(data, name)));
  const damage = findDamage(file);
  const isNew = keys.length === 0 && (damage === NO_TABLES || findEmptyFile(file) !== undefined);
  if (damage !== undefined && !isNew) throw damagedStore(data, damage);
  const database = new Database(file);
  // A new authority would lock out every host, and the controller would look healthy.
  if (keys.length > 0 && !keys.includes('ca/ca.key') && database.get('SELECT 1 FROM identity') !== undefined) {
    database.close();
    throw new ControllerError('missing_key', `${join(data, 'ca/ca.key')} is missing, and enrolled hosts depend on it`, {
      hint: `Put the file back, or restore a backup. ${restoreHint(data)}`,
    });
  }
  return database;
}
