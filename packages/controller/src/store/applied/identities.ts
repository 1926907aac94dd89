import type { InstanceId, SecretName, Sha256 } from '@rolecall/protocol';
import type { Selectable } from 'kysely';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn, lastOfEach } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite } from '../core/write.ts';
import { deleteInstanceRows, instanceKey } from '../instances/instance-rows.ts';
import type { Tables } from '../tables/tables.ts';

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

type Row = Selectable<Tables['identity_file']>;

const asIdentity = ({ grp, restore, ...rest }: Row): Identity => ({ ...rest, group: grp, restore: restore === 1 });

export async function allIdentities({ query }: Reader): Promise<readonly Identity[]> {
  const rows = await query
    .selectFrom('identity_file')
    .selectAll()
    .orderBy('site')
    .orderBy('instance')
    .orderBy('path')
    .execute();
  return rows.map(asIdentity);
}

const fileRows = defineLookup(
  (reader, instances, site) =>
    reader.query
      .selectFrom('identity_file')
      .selectAll()
      .where('site', '=', site)
      .where(isIn(reader, 'instance', instances))
      .orderBy('instance')
      .orderBy('path'),
  ({ instance }) => instance,
);

const rowsOf = async (reader: Reader, site: string, names: readonly InstanceId[]): Promise<Row[]> =>
  (await Promise.all(names.map((name) => fileRows(reader, name, site)))).flat();

/** Returns the identity files of an instance under its current and former names. */
export const identitiesOf = async (
  reader: Reader,
  site: string,
  names: readonly InstanceId[],
): Promise<readonly Identity[]> => (await rowsOf(reader, site, names)).map(asIdentity);

export const recordIdentityFile = defineBulkWrite(
  { key: ({ instance }: Omit<Identity, 'restore' | 'at'>) => instanceKey(instance), repeats: true },
  async ({ query }, calls) => {
    const rows = calls.map(([{ site, instance, path, sha256, mode, owner, group, secret }]) => ({
      site,
      instance,
      path,
      sha256,
      mode,
      owner,
      grp: group,
      secret,
      at: Date.now(),
    }));
    await inChunks(rows, (chunk) =>
      query
        .insertInto('identity_file')
        .values(chunk)
        .onConflict((conflict) => conflict.doNothing()),
    );
  },
);

/** Marks the file to be restored by the next apply. */
export const markIdentityForRestore = defineStatement(({ query }: Transaction, { site, instance, path }: Identity) =>
  query
    .updateTable('identity_file')
    .set({ restore: 1 })
    .where(({ and }) => and({ site, instance, path })),
);

/** Forgets the file. It is recorded again the next time the instance is up. */
export const forgetIdentity = defineStatement(({ query }: Transaction, { site, instance, path }: Identity) =>
  query.deleteFrom('identity_file').where(({ and }) => and({ site, instance, path })),
);

/** Call once the instance is up. Moves its files to its current name and clears their restore flags. */
export const markIdentitiesRestored = defineBulkWrite(
  { key: (_site: string, instance: InstanceId, _formerly: readonly InstanceId[]) => instanceKey(instance) },
  async (transaction, calls) => {
    const found = await Promise.all(
      calls.map(async ([site, instance, formerly]) => ({
        instance,
        files: await rowsOf(transaction, site, [instance, ...formerly]),
      })),
    );
    const outdated = found.filter(({ instance, files }) =>
      files.some((file) => file.restore === 1 || file.instance !== instance),
    );
    // A file under a former name replaces one with the same path under the current name.
    const rows = outdated.flatMap(({ instance, files }) =>
      lastOfEach(files, ({ path }) => path).map((file) => ({ ...file, instance, restore: 0 })),
    );
    await deleteInstanceRows(
      transaction,
      ['identity_file'],
      outdated.flatMap(({ files }) => files),
    );
    await inChunks(rows, (chunk) => transaction.query.insertInto('identity_file').values(chunk));
  },
);
