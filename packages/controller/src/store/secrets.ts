import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** One version of a secret, as an age file. */
export interface StoredSecret {
  readonly name: string;
  readonly version: number;
  readonly ciphertext: Uint8Array;
}

/** Returns the newest version of every secret that has not been removed. */
export const currentSecrets = (database: Database): readonly (StoredSecret & { readonly at: number })[] =>
  database.all(
    `SELECT name, version, at, ciphertext FROM secret AS one
     WHERE ciphertext IS NOT NULL AND version = (SELECT max(version) FROM secret WHERE name = one.name) ORDER BY name`,
  );

/** Returns the age file of one version, or undefined if the secret has been removed. */
export const ciphertextOf = (database: Database, name: string, version: number): Uint8Array | undefined =>
  database.get<{ ciphertext: Uint8Array | null }>(
    'SELECT ciphertext FROM secret WHERE name = ? AND version = ?',
    ...[name, version],
  )?.ciphertext ?? undefined;

/** Returns a secret's latest version number, or 0 if it never existed. */
export const lastVersion = (database: Database, name: string): number =>
  database.get<{ last: number | null }>('SELECT max(version) AS last FROM secret WHERE name = ?', name)?.last ?? 0;

export const addVersion = defineWrite((database: Database, { name, version, ciphertext }: StoredSecret): number =>
  database.run(
    'INSERT INTO secret (name, version, at, ciphertext) VALUES (?, ?, ?, ?)',
    name,
    version,
    Date.now(),
    ciphertext,
  ),
);

/** Erases a secret's values but keeps the rows, so that version numbers are never reused. */
export const dropValues = defineWrite((database: Database, name: string): number =>
  database.run('UPDATE secret SET ciphertext = NULL WHERE name = ?', name),
);

/** Returns when secrets became write-only, in epoch milliseconds, or undefined if admins can still read them. */
export const writeOnlySince = (database: Database): number | undefined =>
  database.get<{ since: number }>('SELECT since FROM write_only')?.since;

/** Makes secrets write-only permanently. Later calls keep the original timestamp. */
export const makeWriteOnly = defineWrite((database: Database): number =>
  database.run('INSERT INTO write_only (one, since) VALUES (1, ?) ON CONFLICT DO NOTHING', Date.now()),
);
