import { hash } from 'node:crypto';
import { ControllerError } from '@rolecall/protocol/controller-error';

export interface Table {
  readonly name: string;
  readonly columns: readonly string[];
  /** The number of rows to hold in memory at once. */
  readonly pageSize: number;
}

export type Rows = readonly (readonly unknown[])[];

/** Bulk access to the tables of a store, inside one transaction. */
export interface TableAccess {
  read(table: Table): AsyncIterable<Rows>;
  clear(table: Table): Promise<unknown>;
  insert(table: Table, rows: Rows): Promise<unknown>;
}

export const quote = (identifier: string): string => `"${identifier.replaceAll('"', '""')}"`;

export const columnList = ({ columns }: Table): string => columns.map(quote).join(', ');

/**
 * Copies all rows into a new store, reads them back, and returns their number. A table must come after the tables that it references.
 * @throws ControllerError `copy_differs`
 */
export async function copyTables(tables: readonly Table[], from: TableAccess, to: TableAccess): Promise<number> {
  let count = 0;
  for (const table of tables) {
    const [original, copy] = [new Digest(), new Digest()];
    // A new schema has a few default rows.
    await to.clear(table);
    for await (const rows of from.read(table)) {
      original.add(rows);
      await to.insert(table, rows);
    }
    for await (const rows of to.read(table)) copy.add(rows);
    if (original.sum !== copy.sum) {
      const message = `the copy of the table ${table.name} (${copy.count} rows) differs from the original (${original.count} rows)`;
      throw new ControllerError('copy_differs', message, { hint: 'Nothing was changed. Please report this.' });
    }
    count += copy.count;
  }
  return count;
}

/** A checksum that does not depend on the order of the rows. */
class Digest {
  count = 0;
  sum = 0n;

  add(rows: Rows): void {
    this.count += rows.length;
    for (const row of rows) this.sum += BigInt(`0x${hash('sha256', JSON.stringify(row.map(encode)))}`);
  }
}

const encode = (value: unknown): string =>
  value instanceof Uint8Array ? hash('sha256', value) : `${typeof value} ${value}`;
