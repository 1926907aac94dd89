import { basename } from 'node:path';
import { ProgramError } from '@rolecall/roles/program';
import { MEASURED } from '../../paths.ts';

/** The partition has a row, range or partition tombstone, or a TTL. */
export const TOMBSTONE_OR_TTL = 1;
export const DELETED_CELLS = 2;
/** A row exists only through its cells, so it disappears with them. */
export const IMPLICIT_ROW = 4;

export interface Contents {
  flags: number;
  rows: number;
}

export interface Partition extends Contents {
  /** KEYSPACE.TABLE */
  readonly table: string;
  readonly key: string;
}

export const mayHaveDisappeared = ({ flags }: Contents): boolean =>
  Boolean(flags & TOMBSTONE_OR_TTL || (flags & DELETED_CELLS && flags & IMPLICIT_ROW));

/** Returns the file that lists an archive's partitions, with a line for each SSTable that has one. */
export const partitionsFile = (archive: string): string => `${MEASURED}/${basename(archive)}.partitions`;

export const formatPartition = ({ table, key, flags, rows }: Partition): string =>
  `${table}\t${key}\t${flags}\t${rows}\n`;

export function parsePartition(line: string): Partition {
  const [, table, key, flags, rows] = /^([^\t]+)\t([0-9a-f]*)\t([0-7])\t(\d+)$/.exec(line) ?? [];
  if (table === undefined || key === undefined)
    throw new ProgramError(`a file in ${MEASURED} is damaged: start another drill`);
  return { table, key, flags: Number(flags), rows: Number(rows) };
}
