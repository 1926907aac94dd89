// The schema is in a module of its own, so that bundling a site without a lock need not load zod.
import type { LockFile } from './lock-schema.ts';

export type { LockFile };

export const LOCK_FILE = 'rolecall.lock';

export const EMPTY_LOCK: LockFile = { schema: 'rolecall/lock/1', mirrors: {}, files: {}, images: {} };

/** The global that holds a bundle's lock. It is set before the site's modules load, because they may declare resources. */
export const LOCK_GLOBAL = 'rolecall.lock';

/** Stands for a checksum or digest that the lock must supply. It spells "not locked", and is no file's checksum. */
export const UNLOCKED = '6e6f74206c6f636b6564'.padEnd(64, '0');

/** Returns the address or image name on the mirror with the longest matching prefix, or unchanged if there is none. */
export function mirrored(address: string, { mirrors }: Pick<LockFile, 'mirrors'>): string {
  const [from] = Object.keys(mirrors)
    .filter((prefix) => address.startsWith(`${prefix}/`))
    .sort((a, b) => b.length - a.length);
  return from === undefined ? address : `${mirrors[from]}${address.slice(from.length)}`;
}

/** A download, and the file in which its publisher lists its checksum. */
export interface Published {
  readonly url: string;
  readonly checksums?: string | undefined;
}

const CHECKSUMS = '#checksums=';

/** An unlocked artifact carries both addresses in its `url`, because agents know no other parameter. */
export const joinPublished = ({ url, checksums }: Published): string =>
  checksums === undefined ? url : `${url}${CHECKSUMS}${checksums}`;

export function splitPublished(joined: string): Published {
  const [url = '', checksums] = joined.split(CHECKSUMS);
  return { url, checksums };
}
