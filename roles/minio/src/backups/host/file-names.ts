import { hash } from 'node:crypto';
import { basename } from 'node:path';
import type { CatalogEntry, ObjectInfo } from './model.ts';

export const OBJECTS = 'objects';
export const LISTINGS = 'listings';

/** Encrypted names are longer, and must fit into 255 bytes for a file name and 1,024 for an S3 key. */
const MAX_NAME_BYTES = 96;
const MAX_PATH_BYTES = 200;
const MAX_DEPTH = 8;
const VERSION_LENGTH = 32;

export const listingName = ({ id, host }: Pick<CatalogEntry, 'id' | 'host'>): string => `${id}.${host}`;
export const listingFile = (name: string): string => `${LISTINGS}/${name}.jsonl.gz`;
export const listingIn = (file: string): string => basename(file, '.jsonl.gz');

/** Identifies one upload to one key. */
export const versionOf = ({ bucket, key, size, etag, modified }: ObjectInfo): string =>
  hash('sha256', JSON.stringify([bucket, key, size, etag, modified])).slice(0, VERSION_LENGTH);

export const versionIn = (file: string): string => file.slice(-VERSION_LENGTH);

/** Returns `BUCKET/KEY~VERSION`. The version makes it unique, so an awkward key can be simplified or omitted. */
export function fileNameOf(object: ObjectInfo): string {
  const names = [object.bucket, ...object.key.split('/')]
    .map((name) => name.replace(/[^\p{L}\p{N}._-]/gu, '_'))
    // rclone's REST server moves the files of a directory named "data".
    .map((name) => (/^(\.*|data)$/.test(name) ? `${name}_` : name));
  const path = names.join('/');
  const fits =
    names.length <= MAX_DEPTH &&
    Buffer.byteLength(path) <= MAX_PATH_BYTES &&
    names.every((name) => Buffer.byteLength(name) <= MAX_NAME_BYTES);
  return `${fits ? path : `${names[0]}/`}~${versionOf(object)}`;
}

/** Returns the id of the backup that uploaded a file. */
export const writerOf = (file: string): string => file.split('/')[1] ?? '';
