import type { PackRow, Sha256 } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

const COLUMNS = 'hash AS pack, kind, package, version, bytes, state, by, at';

/** Returns all packs, most recently updated first. */
export const listPacks = (database: Database): PackRow[] =>
  database.all<PackRow>(`SELECT ${COLUMNS} FROM pack ORDER BY at DESC, hash`);

export const findPack = (database: Database, pack: Sha256): PackRow | undefined =>
  database.get<PackRow>(`SELECT ${COLUMNS} FROM pack WHERE hash = ?`, pack);

/** Returns the pack previously built from this source hash. */
export const packMadeFrom = (database: Database, from: Sha256): Sha256 | undefined =>
  database.get<{ hash: Sha256 }>('SELECT hash FROM pack WHERE made_from = ?', from)?.hash;

/** Records a pack that a site introduced. An existing pack keeps its approval state. */
export const addPack = defineWrite(
  (database: Database, from: Sha256, row: Omit<PackRow, 'state' | 'by' | 'at'>): number =>
    database.run(
      `INSERT INTO pack (hash, made_from, kind, package, version, bytes, state, at) VALUES (?, ?, ?, ?, ?, ?, 'asked', ?)
       ON CONFLICT DO NOTHING`,
      row.pack,
      from,
      row.kind,
      row.package,
      row.version,
      row.bytes,
      Date.now(),
    ),
);

/** Returns the timestamp for the next pack list. It always increases, even if the clock goes backwards. */
export const nextListAt = (database: Database): number =>
  Math.max(Date.now(), 1 + (database.get<{ at: number }>('SELECT at FROM pack_list')?.at ?? 0));

export const recordPackList = defineWrite((database: Database, at: number): number =>
  database.run('UPDATE pack_list SET at = ?', at),
);

export const setPackState = defineWrite(
  (database: Database, pack: Sha256, state: 'admitted' | 'revoked', by: string): number =>
    database.run('UPDATE pack SET state = ?, by = ?, at = ? WHERE hash = ?', state, by, Date.now(), pack),
);
