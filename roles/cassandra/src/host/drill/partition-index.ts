import { ProgramError } from '@rolecall/roles/program';
import type { Chunks } from '../streams.ts';

/** Reads a variable-length integer. The leading 1 bits of the first byte give the number of extra bytes. */
function readVarint(bytes: Buffer, offset: number): { value: number; end: number } | undefined {
  const first = bytes[offset];
  if (first === undefined) return undefined;
  const extra = Math.clz32(~(first << 24));
  const end = offset + 1 + extra;
  if (end > bytes.length) return undefined;
  return {
    value: bytes.subarray(offset + 1, end).reduce((sum, byte) => sum * 256 + byte, first & (0xff >> extra)),
    end,
  };
}

/** An entry has a length-prefixed key, a position in the data file, and a row index, which may end after `bytes`. */
function readEntry(bytes: Buffer, offset: number): { key: string; end: number } | undefined {
  if (offset + 2 > bytes.length) return undefined;
  const keyEnd = offset + 2 + bytes.readUInt16BE(offset);
  const position = readVarint(bytes, keyEnd);
  const rowIndexSize = position && readVarint(bytes, position.end);
  return rowIndexSize && { key: bytes.toString('hex', offset + 2, keyEnd), end: rowIndexSize.end + rowIndexSize.value };
}

/** Yields the partition keys in an SSTable's Index.db, in hexadecimal. */
export async function* indexKeys(chunks: Chunks, path: string): AsyncGenerator<string, undefined> {
  let bytes = Buffer.alloc(0);
  let offset = 0;
  for await (const chunk of chunks) {
    const consumed = Math.min(offset, bytes.length);
    bytes = Buffer.concat([bytes.subarray(consumed), chunk]);
    offset -= consumed;
    for (let entry = readEntry(bytes, offset); entry !== undefined; entry = readEntry(bytes, offset)) {
      yield entry.key;
      offset = entry.end;
    }
  }
  if (offset !== bytes.length) throw new ProgramError(`${path} is truncated`);
}
