import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { Secrets } from '../../auth/secrets/secrets.ts';
import { REQUIRED_KEYS } from '../../auth/secrets/shared-keys.ts';
import { hasMatchingKey } from '../../pki/ca/key.ts';
import { ServiceCa } from '../../pki/ca/service-ca.ts';
import { requiredFiles } from '../../store/content/blobs.ts';
import type { Database } from '../../store/core/database.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { isRestorable } from './manifest.ts';

const MAX_LISTED = 10;

/**
 * Checks that a snapshot has every key and blob that its store depends on. A running controller keeps its keys in memory,
 * so a loss could otherwise go unnoticed until incomplete backups have replaced all the good ones.
 *
 * @param paths - The snapshot's files, relative to `folder`.
 * @throws ControllerError `incomplete`
 */
export async function checkSnapshot(
  folder: string,
  paths: readonly string[],
  excluded: ReadonlySet<Sha256>,
): Promise<void> {
  const database = await openSqlite(join(folder, 'store.db'));
  const problems = [
    ...(await findStoreProblems(database, folder, excluded).finally(() => database.close())),
    ...(await findKeyProblems(folder)),
    ...paths.filter((path) => !isRestorable(path)).map((path) => `${JSON.stringify(path)} is an unknown file`),
  ];
  if (problems.length === 0) return;
  const listed = problems.slice(0, MAX_LISTED).join('; ');
  const more = problems.length > MAX_LISTED ? `; and ${problems.length - MAX_LISTED} more` : '';
  throw new ControllerError('incomplete', `the backup would be incomplete: ${listed}${more}`, {
    hint:
      'Recover missing or wrong files from an earlier backup, or add missing artifacts again. ' +
      'Move unknown files out of the data directory. ' +
      'To back up everything else, pass --allow-incomplete and a new file name.',
  });
}

async function findStoreProblems(database: Database, folder: string, excluded: ReadonlySet<Sha256>): Promise<string[]> {
  const blobs = (await requiredFiles(database)).filter((hash) => !excluded.has(hash)).map((hash) => `blobs/${hash}`);
  const missing = findMissing(folder, blobs);
  try {
    await Secrets.open(database, join(folder, 'secrets.key'));
    return missing;
  } catch (error) {
    if (!(error instanceof ControllerError) || error.code !== 'wrong_key') throw error;
    return ['secrets.key cannot decrypt the stored secrets', ...missing];
  }
}

async function findKeyProblems(folder: string): Promise<string[]> {
  const missing = findMissing(folder, REQUIRED_KEYS);
  if (missing.length > 0) return missing;
  const { generations } = await ServiceCa.open(join(folder, 'services-ca'));
  if (!generations.some(({ is }) => is === 'signing')) return ['the signing certificate in services-ca is missing'];
  // The previous CA no longer issues certificates, so its key is optional.
  const serviceCas = generations.filter(({ is }) => is !== 'former').map(({ number }) => `services-ca/${number}`);
  return ['ca/ca', ...serviceCas]
    .filter((name) => !hasMatchingKey(join(folder, `${name}.crt`), join(folder, `${name}.key`)))
    .map((name) => `${name}.key is missing or does not match ${name}.crt`);
}

const findMissing = (folder: string, paths: readonly string[]): string[] =>
  paths.filter((path) => !existsSync(join(folder, path))).map((path) => `${path} is missing`);
