import { isUtf8 } from 'node:buffer';
import { ProgramError } from '@rolecall/roles/program';
import type { Chunks } from './streams.ts';

/** The largest frame of Cassandra's protocol. */
const MAX_RECORD_BYTES = 256 * 2 ** 20;

function decode(parts: readonly Buffer[]): string {
  const bytes = Buffer.concat(parts);
  // Decoding would replace the invalid bytes, and a statement would then store other data than it was given.
  if (!isUtf8(bytes)) throw new ProgramError('the input is not valid UTF-8');
  return bytes.toString();
}

/** Splits a stream at each terminator. The last record needs none. */
export async function* records(chunks: Chunks, terminator: '\n' | '\0' = '\n'): AsyncGenerator<string, undefined> {
  let pending: Buffer[] = [];
  let pendingBytes = 0;
  for await (const chunk of chunks) {
    let start = 0;
    for (let end = chunk.indexOf(terminator); end !== -1; end = chunk.indexOf(terminator, start)) {
      yield decode([...pending, chunk.subarray(start, end)]);
      pending = [];
      pendingBytes = 0;
      start = end + 1;
    }
    pending.push(chunk.subarray(start));
    pendingBytes += chunk.length - start;
    if (pendingBytes > MAX_RECORD_BYTES) throw new ProgramError('the input has a line of more than 256 MiB');
  }
  if (pendingBytes > 0) yield decode(pending);
}
