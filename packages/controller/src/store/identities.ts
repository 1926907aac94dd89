import type { InstanceId, SecretName, Sha256 } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** A file that identifies an instance, as first recorded. */
export interface Identity {
  readonly site: string;
  readonly instance: InstanceId;
  readonly path: string;
  readonly sha256: Sha256;
  /** Permission bits. */
  readonly mode: number;
  readonly owner: string;
  readonly group: string;
  /** Name of the secret that holds the base64-encoded content. */
  readonly secret: SecretName;
  readonly at: number;
  /** True if the next apply should restore the file. */
  readonly restore: boolean;
}

type Row = Omit<Identity, 'group' | 'restore'> & { readonly grp: string; readonly restore: number };

const asIdentity = ({ grp, restore, ...rest }: Row): Identity => ({ ...rest, group: grp, restore: restore === 1 });

export const allIdentities = (database: Database): readonly Identity[] =>
  database.all<Row>('SELECT * FROM identity_file ORDER BY site, instance, path').map(asIdentity);

/** Returns the identity files of an instance under its current and former names. */
export const identitiesOf = (database: Database, site: string, names: readonly InstanceId[]): readonly Identity[] =>
  names.flatMap((name) =>
    database
      .all<Row>('SELECT * FROM identity_file WHERE site = ? AND instance = ? ORDER BY path', site, name)
      .map(asIdentity),
  );

export const recordIdentityFile = defineWrite((database: Database, file: Omit<Identity, 'restore' | 'at'>): number =>
  database.run(
    `INSERT INTO identity_file (site, instance, path, sha256, mode, owner, grp, secret, at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
     ON CONFLICT DO NOTHING`,
    ...[file.site, file.instance, file.path, file.sha256, file.mode, file.owner, file.group, file.secret, Date.now()],
  ),
);

/** Marks the file to be restored by the next apply. */
export const markIdentityForRestore = defineWrite((database: Database, { site, instance, path }: Identity): number =>
  database.run(
    'UPDATE identity_file SET restore = 1 WHERE site = ? AND instance = ? AND path = ?',
    site,
    instance,
    path,
  ),
);

/** Forgets the file. It is recorded again the next time the instance is up. */
export const forgetIdentity = defineWrite((database: Database, { site, instance, path }: Identity): number =>
  database.run('DELETE FROM identity_file WHERE site = ? AND instance = ? AND path = ?', site, instance, path),
);

/** Forgets all identity files of a removed instance. */
export const forgetIdentities = (database: Database, site: string, instance: InstanceId): number =>
  database.run('DELETE FROM identity_file WHERE site = ? AND instance = ?', site, instance);

/** Call once the instance is up. Moves its files to its current name and clears their restore flags. */
export const markIdentitiesRestored = defineWrite(
  (database: Database, site: string, instance: InstanceId, formerly: readonly InstanceId[]): void => {
    for (const former of formerly)
      database.run(
        'UPDATE OR REPLACE identity_file SET instance = ? WHERE site = ? AND instance = ?',
        instance,
        site,
        former,
      );
    database.run('UPDATE identity_file SET restore = 0 WHERE site = ? AND instance = ?', site, instance);
  },
);
