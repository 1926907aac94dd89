import { isUtf8 } from 'node:buffer';
import { closeSync, openSync, readSync } from 'node:fs';
import { notUtf8 } from './encoding.ts';

const MIB = 1024 * 1024;
const CHUNK_BYTES = 64 * 1024;

/**
 * Decodes text as editors and shells save it: UTF-8, or UTF-16 with a byte order mark. Drops the mark and converts line
 * endings to LF. Legacy encodings are refused, because nothing in the file says which one it is.
 *
 * @param name the file's name, for the error message
 * @throws Error with the likely encoding and the command that converts it
 */
export function decodeSavedText(bytes: Uint8Array, name: string): string {
  const text = decodeUnicode(bytes);
  // UTF-16 without a mark is valid UTF-8, with a NUL between the letters.
  if (text === undefined || text.includes('\0')) throw new Error(notUtf8(name, bytes));
  // A lone CR is only a line ending in a file that has no other kind: scripts may contain it as data.
  return text.includes('\n') ? text.replaceAll('\r\n', '\n') : text.replaceAll('\r', '\n');
}

function decodeUnicode(bytes: Uint8Array): string | undefined {
  const [first, second] = bytes;
  const utf16 = first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : null;
  if (utf16 === null) return isUtf8(bytes) ? new TextDecoder().decode(bytes) : undefined;
  try {
    return new TextDecoder(utf16, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/**
 * Reads a file that a person saved, and decodes it with `decodeSavedText`. Pipes such as /dev/stdin work too.
 *
 * @throws Error if the file is unreadable, is not text, or is larger than `maxBytes`
 */
export const readSavedText = (path: string, maxBytes = MIB): string =>
  decodeSavedText(readAtMost(path, maxBytes), path);

/** Reads a file or pipe, and throws as soon as it turns out to be larger than `maxBytes`. */
export function readAtMost(path: string, maxBytes = MIB): Buffer {
  const file = openSync(path, 'r');
  try {
    const chunks: Buffer[] = [];
    for (let size = 0; size <= maxBytes;) {
      const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
      const length = readSync(file, chunk);
      if (length === 0) return Buffer.concat(chunks);
      chunks.push(Buffer.from(chunk.subarray(0, length)));
      size += length;
    }
    throw new Error(`${path} is larger than the limit of ${maxBytes / MIB} MiB`);
  } finally {
    closeSync(file);
  }
}

/** Removes what an editor adds around a single value: a byte order mark and one final line ending. */
export const trimSavedValue = (text: string): string => text.replace(/^\uFEFF/, '').replace(/(\r\n|\r|\n)$/, '');
