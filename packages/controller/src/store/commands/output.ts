import { type HostName, type OutputChunk, type OutputStream, placeOutput } from '@rolecall/protocol';
import { MAX_STREAM_BYTES } from '@rolecall/protocol/limits';
import { sql } from 'kysely';
import { roundDown, roundUp } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isAfterRow, isIn, least, orZero, overwrite } from '../core/sql.ts';
import { inPages } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { applyWrites, defineBulkWrite, type StoreWrite } from '../core/write.ts';
import { dropStream } from '../retention/pruning.ts';

/** Output limit per host. Beyond it, the host's oldest streams are deleted. */
const MAX_HOST_BYTES = 2 * 1024 * 1024 * 1024;
/** Fixed overhead charged per stream, because many tiny streams can also fill the disk. */
const STREAM_BYTES = 1_024;

/** A stored chunk of output. `at` is its arrival time in epoch milliseconds. */
export interface StoredChunk {
  readonly host: HostName;
  readonly of: string;
  readonly stream: OutputStream;
  readonly offset: number;
  readonly at: number;
  readonly bytes: Uint8Array;
}

/** The result of storing a chunk. `gap` means that the chunk starts beyond the `held` bytes received so far. */
export type StoreOutputResult =
  | { readonly is: 'stored'; readonly chunk: OutputChunk }
  | { readonly is: 'repeat' }
  | { readonly is: 'gap'; readonly held: number };

type StreamName = Pick<StoredChunk, 'host' | 'of' | 'stream'>;

type Call = readonly [host: HostName, chunk: OutputChunk, limit?: number];

const streamId = ({ host, of, stream }: StreamName): string => `${host} ${stream} ${of}`;

const streamRows = defineLookup(
  (reader, names) =>
    reader.query
      .selectFrom('output_stream')
      .selectAll()
      .where(isIn(reader, 'of', names)),
  ({ of }) => of,
);

const findStream = async (reader: Reader, { host, of, stream }: StreamName) =>
  (await streamRows(reader, of)).find((row) => row.host === host && row.stream === stream);

const usageRows = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('output_stream')
      .select([
        'host',
        sql<number>`sum(${least(reader, 'bytes', sql.lit(MAX_STREAM_BYTES))} + ${STREAM_BYTES})`.as('bytes'),
      ])
      .where(isIn(reader, 'host', hosts))
      .groupBy('host'),
  ({ host }) => host,
);

const usedBytesOf = async (reader: Reader, host: HostName): Promise<number> =>
  (await usageRows(reader, host))[0]?.bytes ?? 0;

/**
 * Stores a chunk, ignoring any bytes that were already received. `limit` overrides the per-host byte limit in tests.
 */
export const storeOutput = defineBulkWrite<Call, StoreOutputResult>(
  { key: (host) => `output ${host}`, repeats: true },
  async (transaction, calls) => {
    const sizes = await streamSizes(transaction, calls);
    const fullHosts = await hostsNearLimit(transaction, calls, sizes);
    const merged = (
      await appendChunks(
        transaction,
        calls.filter(([host]) => !fullHosts.has(host)),
        sizes,
      )
    ).values();
    const results: StoreOutputResult[] = [];
    for (const call of calls)
      results.push(
        fullHosts.has(call[0]) ? await appendNearLimit(transaction, call) : (merged.next().value as StoreOutputResult),
      );
    return results;
  },
);

/** Returns the part of a chunk that hasn't been received yet, or undefined if it is a complete duplicate. */
function unseenPart(chunk: OutputChunk, held: number): OutputChunk | undefined {
  if (chunk.offset > held) return chunk;
  const bytes = chunk.bytes.subarray(held - chunk.offset);
  return bytes.length === 0 ? undefined : { ...chunk, offset: held, bytes };
}

/** Returns the sizes of the streams that already exist, by `streamId`. */
async function streamSizes(reader: Reader, calls: readonly Call[]): Promise<ReadonlyMap<string, number>> {
  const rows = await Promise.all(calls.map(([host, chunk]) => findStream(reader, { ...chunk, host })));
  return new Map(rows.filter((row) => row !== undefined).map((row) => [streamId(row), row.bytes]));
}

/** Returns the hosts that start a stream, and may have to lose older ones for it. */
async function hostsNearLimit(
  reader: Reader,
  calls: readonly Call[],
  sizes: ReadonlyMap<string, number>,
): Promise<ReadonlySet<HostName>> {
  const hosts = [...Map.groupBy(calls, ([host]) => host)].map(async ([host, own]) => {
    if (own.every(([, chunk]) => sizes.has(streamId({ ...chunk, host })))) return [];
    const total = own.reduce(
      (sum, [, { bytes }]) => sum + bytes.length + STREAM_BYTES,
      await usedBytesOf(reader, host),
    );
    return own.some(([, , limit = MAX_HOST_BYTES]) => total > limit) ? [host] : [];
  });
  return new Set((await Promise.all(hosts)).flat());
}

/** Stores a single chunk, because making room may delete the stream that the next chunk belongs to. */
async function appendNearLimit(transaction: Transaction, call: Call): Promise<StoreOutputResult> {
  const [host, chunk, limit = MAX_HOST_BYTES] = call;
  const sizes = await streamSizes(transaction, [call]);
  if (sizes.size === 0 && placeChunk(chunk, 0).is === 'stored') await makeRoom(transaction, host, limit);
  return (await appendChunks(transaction, [call], sizes))[0] as StoreOutputResult;
}

async function appendChunks(
  { query }: Transaction,
  calls: readonly Call[],
  sizes: ReadonlyMap<string, number>,
): Promise<StoreOutputResult[]> {
  const grown = new Map<string, StreamName & { readonly bytes: number }>();
  const added: { readonly id: string; readonly offset: number; readonly bytes: Uint8Array }[] = [];
  const results = calls.map(([host, sent]) => {
    const id = streamId({ ...sent, host });
    const held = grown.get(id)?.bytes ?? sizes.get(id) ?? 0;
    const result = placeChunk(sent, held);
    if (result.is !== 'stored') return result;
    const { of, stream, bytes } = result.chunk;
    grown.set(id, { host, of, stream, bytes: held + bytes.length });
    if (held < MAX_STREAM_BYTES) added.push({ id, offset: held, bytes });
    return result;
  });
  const streams = await inChunks([...grown.values()], (rows) =>
    query
      .insertInto('output_stream')
      .values(rows)
      .onConflict(overwrite(['of', 'host', 'stream'], ['bytes']))
      .returningAll(),
  );
  const keys = new Map(streams.map((row) => [streamId(row), row.key]));
  const at = Date.now();
  const chunks = added.map(({ id, ...chunk }) => ({ ...chunk, stream: keys.get(id) as number, at }));
  await inChunks(chunks, (rows) => query.insertInto('output_chunk').values(rows));
  return results;
}

function placeChunk(sent: OutputChunk, held: number): StoreOutputResult {
  const chunk = unseenPart(sent, held);
  if (chunk === undefined) return { is: 'repeat' };
  return placeOutput(chunk, held) === 'gap' ? { is: 'gap', held } : { is: 'stored', chunk };
}

const STREAMS_PER_PAGE = 500;

async function makeRoom(transaction: Transaction, host: HostName, limit: number): Promise<void> {
  let usedBytes = await usedBytesOf(transaction, host);
  while (usedBytes > limit) {
    const oldest = await transaction.query
      .selectFrom('output_stream')
      .select(['key', 'bytes'])
      .where('host', '=', host)
      .orderBy('key')
      .limit(STREAMS_PER_PAGE)
      .execute();
    if (oldest.length === 0) return;
    const drops: StoreWrite[] = [];
    for (const { key, bytes } of oldest) {
      if (usedBytes <= limit) break;
      drops.push(dropStream(key));
      usedBytes -= Math.min(bytes, MAX_STREAM_BYTES) + STREAM_BYTES;
    }
    await applyWrites(transaction, drops);
  }
}

/** No index has the arrival order, so every page is a sort. Chunks are therefore listed in large pages, without content. */
const LISTED_PER_PAGE = 20_000;

const LOADED_PER_PAGE = 100;

/**
 * Yields the output whose name starts with `prefix`, in arrival order. Use `RUN/` for a run, `ASSIGNMENT#` for an
 * assignment, or the id of an ad-hoc command. Output that arrived before `after` is skipped.
 */
export async function* readOutput({ query }: Reader, prefix: string, after = 0): AsyncGenerator<StoredChunk> {
  // Names are ASCII, so everything with this prefix sorts before `end`.
  const end = `${prefix}\u{10FFFF}`;
  const chunks = query
    .selectFrom('output_stream')
    .innerJoin('output_chunk', 'output_chunk.stream', 'output_stream.key')
    .orderBy('at')
    .orderBy('key')
    .orderBy('offset');
  const list = chunks
    .select(['at', 'key', 'offset'])
    .where('of', '>=', prefix)
    .where('of', '<', end)
    .where('at', '>=', roundUp(after));
  for await (const page of inPages(list, LISTED_PER_PAGE, isAfterRow)) {
    for (let start = 0; start < page.length; start += LOADED_PER_PAGE) {
      const listed = page.slice(start, start + LOADED_PER_PAGE);
      yield* await chunks
        .select(['host', 'of', 'output_stream.stream', 'offset', 'at', 'output_chunk.bytes'])
        .where(({ or, and }) =>
          or(listed.map(({ at, key, offset }) => and({ 'output_chunk.stream': key, offset, at }))),
        )
        .execute();
    }
  }
}

/** Returns up to `limit` chunks of one stream in order, starting at `offset`. */
export async function outputAfter(
  reader: Reader,
  name: StreamName,
  offset: number,
  limit: number,
): Promise<readonly Pick<StoredChunk, 'offset' | 'at' | 'bytes'>[]> {
  const row = await findStream(reader, name);
  if (row === undefined || row.bytes <= offset) return [];
  const ofStream = reader.query.selectFrom('output_chunk').where('stream', '=', row.key);
  const first = ofStream.select(({ fn }) => fn.max('offset').as('first')).where('offset', '<=', roundDown(offset));
  const chunks = await ofStream
    .select(['offset', 'at', 'bytes'])
    .where('offset', '>=', orZero(first))
    .orderBy('offset')
    .limit(limit)
    .execute();
  return chunks.map((chunk) => {
    const skip = Math.max(0, offset - chunk.offset);
    return { at: chunk.at, offset: chunk.offset + skip, bytes: chunk.bytes.subarray(skip) };
  });
}
