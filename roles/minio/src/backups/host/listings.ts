import { createReadStream, createWriteStream } from 'node:fs';
import { stat, writeFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';
import { messageOf, ProgramError } from '@rolecall/roles/program';
import { listingFile } from './file-names.ts';
import type { Context, ListedObject, Listings, Store } from './model.ts';
import { linesOf } from './processes.ts';
import { withRetries } from './transfers.ts';

const CHUNK_LENGTH = 64 * 1024;

async function* serialize(objects: AsyncIterable<ListedObject>): AsyncIterable<string> {
  let chunk = '';
  for await (const object of objects) {
    chunk += `${JSON.stringify(object)}\n`;
    if (chunk.length < CHUNK_LENGTH) continue;
    yield chunk;
    chunk = '';
  }
  yield chunk;
}

/** Listings pass through a local file, so that no connection has to last as long as a backup or restore. */
export function openListings(context: Context, store: Store, work: string): Listings {
  const local = `${work}/listing.gz`;
  return {
    async *read(name) {
      try {
        await withRetries(context, () => store.read(listingFile(name), (body) => writeFile(local, body)));
        // gunzip accepts an empty input.
        if ((await stat(local)).size === 0) throw new ProgramError('it is empty');
        for await (const line of linesOf(createReadStream(local).compose(createGunzip()))) yield JSON.parse(line);
      } catch (cause) {
        throw new ProgramError(`cannot read the listing of the backup ${name}: ${messageOf(cause)}`, { cause });
      }
    },
    async write(name, objects) {
      await pipeline(Readable.from(serialize(objects)), createGzip(), createWriteStream(local));
      const { size } = await stat(local);
      await withRetries(context, () => store.write({ file: listingFile(name), size }, createReadStream(local)));
      return size;
    },
  };
}
