import { ProgramError } from '@rolecall/roles/program';
import type { Chunks } from '../streams.ts';
import { type Contents, DELETED_CELLS, IMPLICIT_ROW, TOMBSTONE_OR_TTL } from './partition.ts';

/** How many objects enclose a field. A partition's header is as deep as a row, and a row's liveness as a cell. */
const DEPTH = { partition: 1, row: 2, cell: 3 };
/** Long enough for a column name or a timestamp. */
const MAX_STRING_LENGTH = 128;

/** When each column was dropped, in Unix milliseconds. Its older cells stay in the files, but are no longer read. */
export type DroppedColumns = ReadonlyMap<string, number>;

/** Scans the output of sstabledump. JSON.parse cannot be used, because one wide partition can exceed the longest string. */
class DumpScanner {
  depth = 0;
  #isInString = false;
  #isEscaped = false;
  #string = '';
  #field = '';
  #isImplicitRow = false;
  #partition: Contents = { flags: 0, rows: 0 };
  #cellField = '';
  #column = '';
  #cells = { written: 0, dropped: 0 };
  readonly #droppedColumns: DroppedColumns;

  constructor(droppedColumns: DroppedColumns) {
    this.#droppedColumns = droppedColumns;
  }

  /** Returns the partitions that end in `text`. */
  scan(text: string): Contents[] {
    const finished: Contents[] = [];
    for (const character of text) {
      if (this.#isInString) this.#continueString(character);
      else if (character === '"') this.#beginString();
      else if (character === ':') this.#beginField();
      else if (character === '{') this.depth++;
      else if (character === '}') this.#endObject(finished);
    }
    return finished;
  }

  #beginString(): void {
    this.#isInString = true;
    this.#string = '';
  }

  #continueString(character: string): void {
    if (this.#isEscaped) this.#isEscaped = false;
    else if (character === '\\') this.#isEscaped = true;
    else if (character === '"') this.#endString();
    else if (this.#string.length < MAX_STRING_LENGTH) this.#string += character;
  }

  #endString(): void {
    this.#isInString = false;
    if (this.#cellField !== '') this.#endCellValue();
    if (this.#field !== 'type') return;
    this.#field = '';
    this.#isImplicitRow = this.#string === 'row' || this.#string === 'static_block';
    if (this.#string === 'row') this.#partition.rows++;
    if (this.#string.startsWith('range_tombstone')) this.#partition.flags |= TOMBSTONE_OR_TTL;
  }

  /** In an implicit row, every cell has its own timestamp. */
  #endCellValue(): void {
    if (this.#cellField === 'name') {
      this.#column = this.#string;
    } else {
      const droppedAt = this.#droppedColumns.get(Buffer.from(this.#column, 'latin1').toString());
      this.#cells.written++;
      if (droppedAt !== undefined && Date.parse(this.#string) <= droppedAt) this.#cells.dropped++;
    }
    this.#cellField = '';
  }

  #beginField(): void {
    const name = this.#string;
    if (this.depth === DEPTH.row) {
      this.#field = name;
      if (name === 'deletion_info') this.#partition.flags |= TOMBSTONE_OR_TTL;
      if (name === 'liveness_info') this.#isImplicitRow = false;
    } else if (this.depth === DEPTH.cell && this.#field !== 'clustering') {
      if (name === 'ttl') this.#partition.flags |= TOMBSTONE_OR_TTL;
      if (name === 'deletion_info' && this.#field === 'cells') this.#partition.flags |= DELETED_CELLS;
      if (this.#isImplicitRow && (name === 'name' || name === 'tstamp')) this.#cellField = name;
    }
  }

  #endObject(finished: Contents[]): void {
    if (this.depth === DEPTH.row) {
      if (this.#isImplicitRow) this.#partition.flags |= IMPLICIT_ROW;
      const { written, dropped } = this.#cells;
      if (dropped > 0 && dropped === written) this.#partition.flags |= DELETED_CELLS;
      this.#cells = { written: 0, dropped: 0 };
      this.#isImplicitRow = false;
    } else if (this.depth === DEPTH.partition) {
      finished.push(this.#partition);
      this.#partition = { flags: 0, rows: 0 };
    }
    this.depth--;
  }
}

/** Yields each partition in the output of sstabledump, which is JSON lines or an indented list. */
export async function* dumpedPartitions(
  dump: Chunks,
  path: string,
  dropped: DroppedColumns = new Map(),
): AsyncIterable<Contents> {
  const scanner = new DumpScanner(dropped);
  for await (const chunk of dump) yield* scanner.scan(chunk.toString('latin1'));
  if (scanner.depth !== 0) throw new ProgramError(`cassandra-prove: sstabledump printed invalid JSON for ${path}`);
}
