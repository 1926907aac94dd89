import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { ConnectionError } from '@rolecall/roles/program';
import type { Body, Context, ObjectInfo, Server } from './model.ts';

/** The buffer lets small objects overtake a large one. */
const PARALLEL = { concurrency: 8, highWaterMark: 2_000 };

export const inParallel = <Item, Result>(
  items: AsyncIterable<Item> | Iterable<Item>,
  work: (item: Item) => Promise<Result>,
): AsyncIterable<Result> => Readable.from(items).map(work, PARALLEL);

/** The time for retries starts at the first failure, because a large object may take hours. */
export const withRetries = <T>({ retry }: Pick<Context, 'retry'>, work: () => Promise<T>): Promise<T> =>
  work().catch((error: unknown) => {
    if (!(error instanceof ConnectionError)) throw error;
    return retry(work, { timeout: '30s', maxInterval: '8s' });
  });

export async function checksumOf(body: Body): Promise<string> {
  const checksum = createHash('sha256');
  for await (const chunk of body) checksum.update(chunk);
  return checksum.digest('hex');
}

export async function* allObjects(server: Server, buckets?: readonly string[]): AsyncIterable<ObjectInfo> {
  for (const bucket of buckets ?? (await server.buckets())) yield* server.list(bucket);
}

export const nameOf = ({ bucket, key }: ObjectInfo): string => JSON.stringify(`${bucket}/${key}`);

/** Counts the objects that have a problem, and keeps the first as an example. */
export class Tally {
  count = 0;
  #example = '';

  add(example: string): void {
    if (this.count++ === 0) this.#example = example;
  }

  toString(): string {
    return this.count > 1 ? `${this.#example}, and ${this.count - 1} more` : this.#example;
  }
}
