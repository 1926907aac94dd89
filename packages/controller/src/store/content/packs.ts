import type { PackRow, Sha256 } from '@rolecall/protocol';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { isIn } from '../core/sql.ts';
import { defineStatement, numberFrom } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';

const selectPacks = ({ query }: Reader) =>
  query.selectFrom('pack').select(['hash as pack', 'kind', 'package', 'version', 'bytes', 'state', 'by', 'at']);

/** Returns all packs, most recently updated first. */
export const listPacks = (reader: Reader): Promise<PackRow[]> =>
  selectPacks(reader).orderBy('at', 'desc').orderBy('hash').execute();

const packRows = defineLookup(
  (reader, hashes) => selectPacks(reader).where(isIn(reader, 'hash', hashes)),
  ({ pack }) => pack,
);

export const findPack = async (reader: Reader, pack: Sha256): Promise<PackRow | undefined> =>
  (await packRows(reader, pack))[0];

/** Returns the pack previously built from this source hash. */
export const packMadeFrom = async (reader: Reader, from: Sha256): Promise<Sha256 | undefined> =>
  (await selectPacks(reader).where('made_from', '=', from).orderBy('hash').executeTakeFirst())?.pack;

/** Records a pack that a site introduced. An existing pack keeps its approval state. */
export const addPack = defineStatement(
  ({ query }: Transaction, from: Sha256, row: Omit<PackRow, 'state' | 'by' | 'at'>) =>
    query
      .insertInto('pack')
      .values({
        hash: row.pack,
        made_from: from,
        kind: row.kind,
        package: row.package,
        version: row.version,
        bytes: row.bytes,
        state: 'asked',
        at: Date.now(),
      })
      .onConflict((conflict) => conflict.doNothing()),
);

/** Returns the timestamp for the next pack list. It always increases, even if the clock goes backwards. */
export const nextListAt = async ({ query }: Reader): Promise<number> =>
  Math.max(Date.now(), 1 + (await numberFrom(query.selectFrom('pack_list').select('at as value'))));

export const recordPackList = defineStatement(({ query }: Transaction, at: number) =>
  query.updateTable('pack_list').set({ at }),
);

export const setPackState = defineStatement(
  ({ query }: Transaction, pack: Sha256, state: 'admitted' | 'revoked', by: string) =>
    query.updateTable('pack').set({ state, by, at: Date.now() }).where('hash', '=', pack),
);
