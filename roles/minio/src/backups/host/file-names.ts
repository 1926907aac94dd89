import { hash } from 'node:crypto';
import { basename } from 'node:path';
import type { CatalogEntry, ObjectInfo } from './model.ts';

export const OBJECTS = 'objects';
export const LISTINGS = 'listings';

/** An encrypted name is longer, and must fit into 255 bytes. */
const MAX_NAME_BYTES = 96;
const VERSION_LENGTH = 32;

export const listingName = ({ id, host }: Pick<CatalogEntry, 'id' | 'host'>): string => `${id}.${host}`;
export const listingFile = (name: string): string => `${LISTINGS}/${name}.jsonl.gz`;
export const listingIn = (file: string): string => basename(file, '.jsonl.gz');

/** Identifies one upload to one key. */
export const versionOf = ({ bucket, key, size, etag, modified }: ObjectInfo): string =>
  hash('sha256', JSON.stringify([bucket, key, size, etag, modified])).slice(0, VERSION_LENGTH);

export const versionIn = (file: string): string => file.slice(-VERSION_LENGTH);

/**
 * Returns `BUCKET_KEY~VERSION`. The version makes it unique, so the key can be simplified and shortened. It has no
 * slashes, because rclone holds all directories in memory while it lists a bucket.
 */
export function fileNameOf(object: ObjectInfo): string {
  const name = `${object.bucket}/${object.key}`.replace(/[^\w.-]/gu, '_').slice(0, MAX_NAME_BYTES);
  return `${name}~${versionOf(object)}`;
}

/** Returns the id of the backup that uploaded a file. */
export const writerOf = (file: string): string => file.split('/')[1] ?? '';
