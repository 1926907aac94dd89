import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { DRAFT, writeDurably } from '../../store/disk/write-file.ts';
import { type KeyFiles, replaceKeyFiles } from '../../store/postgres/key-files.ts';
import { readIdentity } from './key-file.ts';

// With PostgreSQL, the database holds the key files, and each controller keeps a copy in its data directory.

export const ADMIN_TOKEN = 'operator.token';
export const CA_KEY = 'ca/ca.key';
const SERVICE_CA = 'services-ca';
/** Each controller reissues this for its own names. The shared copy only passes on the names of the first. */
const SERVER_CERTIFICATE = 'ca/server.crt';
const HOST_CA = [CA_KEY, 'ca/ca.crt', 'ca/server.key'];
/** Without these, a controller would generate its own, and lock hosts out or split the services that trust them. */
export const REQUIRED_KEYS: readonly string[] = [ADMIN_TOKEN, ...HOST_CA, `${SERVICE_CA}/signing`];

/** @throws ControllerError `missing_key` */
export function readSecretsKey(data: string): string {
  const file = join(data, 'secrets.key');
  if (existsSync(file)) return readIdentity(file);
  throw new ControllerError('missing_key', `${file} is missing, and the keys in the database are encrypted with it`, {
    hint: "Copy it from another controller's data directory.",
  });
}

/** Returns the key files of a data directory that all controllers share. */
export const readLocalKeys = (data: string): KeyFiles =>
  readFiles(data, [ADMIN_TOKEN, ...HOST_CA, SERVER_CERTIFICATE, ...serviceCaPaths(data)]);

/** @throws ControllerError `missing_key` */
export function checkKeys(keys: KeyFiles, source: string): void {
  const missing = REQUIRED_KEYS.find((path) => !keys.has(path));
  if (missing !== undefined)
    throw new ControllerError('missing_key', `${source} lacks ${missing}`, { hint: 'Restore a backup.' });
}

/**
 * Makes the key files of a data directory equal to the shared ones.
 * @throws ControllerError `missing_key`, or `wrong_database` if the directory has another CA. Nothing is changed then.
 */
export function writeLocalKeys(data: string, shared: KeyFiles): void {
  const local = readLocalKeys(data);
  checkKeys(shared, 'the table key_file');
  if (local.has(CA_KEY) && local.get(CA_KEY) !== shared.get(CA_KEY)) {
    throw new ControllerError('wrong_database', `${data} belongs to another installation than this database`, {
      hint: 'Check the database URL, or choose a directory with --data that contains only secrets.key.',
    });
  }
  keepNewerServiceCa(data, local, shared);
  // The token comes first, because a CA without a token is a request for a new one.
  for (const path of new Set([ADMIN_TOKEN, ...shared.keys()])) {
    const content = shared.get(path) ?? '';
    if (local.get(path) === content || (path === SERVER_CERTIFICATE && local.has(path))) continue;
    mkdirSync(dirname(join(data, path)), { recursive: true, mode: 0o700 });
    writeDurably(join(data, path), content, path.endsWith('.crt') ? 0o644 : 0o600);
  }
  for (const path of serviceCaPaths(data)) if (!shared.has(path)) rmSync(join(data, path));
}

/** After the database was restored to before a rotation, these files are the last copies of the newer keys. */
function keepNewerServiceCa(data: string, local: KeyFiles, shared: KeyFiles): void {
  const newest = (keys: KeyFiles): number =>
    Math.max(0, ...[...keys.keys()].map((path) => Number(/\d+/.exec(path) ?? 0)));
  if (newest(local) > newest(shared))
    cpSync(join(data, SERVICE_CA), join(data, `${SERVICE_CA}.before-${Date.now()}`), { recursive: true });
}

/** Runs a step of the service CA's rotation, and passes it on to the next leader. Undoes it if that fails. */
export async function changeServiceCa(database: Database, data: string, step: () => unknown): Promise<void> {
  if (database.dialect !== 'postgres') return void (await step());
  const before = readLocalKeys(data);
  await step();
  try {
    await commit(database, replaceKeyFiles(readSecretsKey(data), SERVICE_CA, readFiles(data, serviceCaPaths(data))));
  } catch (error) {
    writeLocalKeys(data, before);
    throw error;
  }
}

const serviceCaPaths = (data: string): readonly string[] =>
  (existsSync(join(data, SERVICE_CA)) ? readdirSync(join(data, SERVICE_CA)) : [])
    .filter((name) => !name.startsWith(DRAFT))
    .map((name) => `${SERVICE_CA}/${name}`);

const readFiles = (data: string, paths: readonly string[]): KeyFiles =>
  new Map(
    paths.filter((path) => existsSync(join(data, path))).map((path) => [path, readFileSync(join(data, path), 'utf8')]),
  );
