import type { Database } from './database.ts';

/** One version of a secret, as an age file. */
export interface StoredSecret {
  readonly name: string;
  readonly version: number;
  readonly ciphertext: Uint8Array;
}

/** The newest version of every secret that was not removed. */
export const currentSecrets = (database: Database): readonly (StoredSecret & { readonly at: number })[] =>
  database.all(
    `SELECT name, version, at, ciphertext FROM secret AS one
     WHERE ciphertext IS NOT NULL AND version = (SELECT max(version) FROM secret WHERE name = one.name) ORDER BY name`,
  );

/** Returns the age file of one version. Undefined if the secret was removed since. */
export const ciphertextOf = (database: Database, name: string, version: number): Uint8Array | undefined =>
  database.get<{ ciphertext: Uint8Array | null }>(
    'SELECT ciphertext FROM secret WHERE name = ? AND version = ?',
    ...[name, version],
  )?.ciphertext ?? undefined;

/** 0 where there never was one. */
export const lastVersion = (database: Database, name: string): number =>
  database.get<{ last: number | null }>('SELECT max(version) AS last FROM secret WHERE name = ?', name)?.last ?? 0;

export const addVersion = (database: Database, { name, version, ciphertext }: StoredSecret): number =>
  database.run(
    'INSERT INTO secret (name, version, at, ciphertext) VALUES (?, ?, ?, ?)',
    name,
    version,
    Date.now(),
    ciphertext,
  );

/** The rows stay, without their values, so that a version's number means one value for ever. */
export const dropValues = (database: Database, name: string): number =>
  database.run('UPDATE secret SET ciphertext = NULL WHERE name = ?', name);

/** Since when secrets are write-only, in milliseconds since 1970; nothing where admins may read them. */
export const writeOnlySince = (database: Database): number | undefined =>
  database.get<{ since: number }>('SELECT since FROM write_only')?.since;

/** The first time counts, and stays. */
export const makeWriteOnly = (database: Database): number =>
  database.run('INSERT INTO write_only (one, since) VALUES (1, ?) ON CONFLICT DO NOTHING', Date.now());
