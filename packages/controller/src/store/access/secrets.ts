import type { NotNull } from 'kysely';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite } from '../core/write.ts';

/** One version of a secret, as an age file. */
export interface StoredSecret {
  readonly name: string;
  readonly version: number;
  readonly ciphertext: Uint8Array;
}

/** Returns the newest version of every secret that has not been removed. */
export const currentSecrets = ({ query }: Reader): Promise<readonly (StoredSecret & { readonly at: number })[]> =>
  query
    .selectFrom('secret as newest')
    .selectAll()
    .where('ciphertext', 'is not', null)
    .where('version', '=', ({ selectFrom }) =>
      selectFrom('secret')
        .select(({ fn }) => fn.max('secret.version').as('version'))
        .whereRef('secret.name', '=', 'newest.name'),
    )
    .orderBy('name')
    .$narrowType<{ ciphertext: NotNull }>()
    .execute();

/** Returns the age file of one version, or undefined if the secret has been removed. */
export async function ciphertextOf({ query }: Reader, name: string, version: number): Promise<Uint8Array | undefined> {
  const row = await query
    .selectFrom('secret')
    .select('ciphertext')
    .where('name', '=', name)
    .where('version', '=', version)
    .executeTakeFirst();
  return row?.ciphertext ?? undefined;
}

const versionRows = defineLookup(
  (reader, names) =>
    reader.query
      .selectFrom('secret')
      .select(({ fn }) => ['name', fn.max('version').as('version')])
      .where(isIn(reader, 'name', names))
      .groupBy('name'),
  ({ name }) => name,
);

/** Returns a secret's latest version number, or 0 if it never existed. */
export const lastVersion = async (reader: Reader, name: string): Promise<number> =>
  (await versionRows(reader, name))[0]?.version ?? 0;

export const addVersion = defineBulkWrite(
  { key: ({ name }: StoredSecret) => `secret ${name}`, repeats: true },
  async ({ query }, calls) => {
    const rows = calls.map(([{ name, version, ciphertext }]) => ({ name, version, at: Date.now(), ciphertext }));
    await inChunks(rows, (chunk) => query.insertInto('secret').values(chunk));
  },
);

/** Erases a secret's values but keeps the rows, so that version numbers are never reused. */
export const dropValues = defineStatement(({ query }: Transaction, name: string) =>
  query.updateTable('secret').set({ ciphertext: null }).where('name', '=', name),
);

/** Returns when secrets became write-only, in epoch milliseconds, or undefined if admins can still read them. */
export const writeOnlySince = async ({ query }: Reader): Promise<number | undefined> =>
  (await query.selectFrom('write_only').select('since').executeTakeFirst())?.since;

/** Makes secrets write-only permanently. Later calls keep the original timestamp. */
export const makeWriteOnly = defineStatement(({ query }: Transaction) =>
  query
    .insertInto('write_only')
    .values({ one: 1, since: Date.now() })
    .onConflict((conflict) => conflict.doNothing()),
);
