import { z } from 'zod';

export const LOCK_FILE = 'rolecall.lock';

const sha256 = z.string().regex(/^[0-9a-f]{64}$/, 'expected a SHA-256 checksum');

/** The checksums of a site's downloads, and the digests of its images. Entries are keyed by upstream's address. */
export const LockFile = z.strictObject({
  schema: z.literal('rolecall/lock/1'),
  /** Replacements for the start of an address or an image's name. */
  mirrors: z.record(z.string().min(1), z.string().min(1)),
  files: z.record(
    z.string(),
    z.strictObject({
      sha256,
      /** The published checksum file that the download was verified against. */
      checksums: z.string().optional(),
      /** The checksums that `--update` has replaced. Hosts may still have those files. */
      previous: z.array(sha256).optional(),
    }),
  ),
  images: z.record(z.string(), z.strictObject({ sha256 })),
});
export type LockFile = z.infer<typeof LockFile>;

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
