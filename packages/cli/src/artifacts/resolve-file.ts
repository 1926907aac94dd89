import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { MAX_ARTIFACT_BYTES } from '@rolecall/protocol/limits';
import { type LockFile, mirrored, type Published } from '@rolecall/protocol/lock-file';
import type { Context } from '../context.ts';
import { checksumIn } from './checksum-file.ts';
import { isLoopback } from './fetch-through-proxy.ts';
import { fetchUrl } from './fetch-url.ts';
import { checksumOf } from './local-file.ts';
import { progressLine } from './progress.ts';

const MAX_CHECKSUM_FILE_BYTES = 1024 ** 2;

const NOT_PUBLISHED =
  'check the version. If its publisher has withdrawn the file, pass a server that has a copy to --mirror, or set `url` in the site';

export const fileNameOf = (url: string): string => decodeURIComponent(posix.basename(new URL(url).pathname));

/** Returns true if a response from this address cannot be altered in transit. */
export function isTrusted(address: string): boolean {
  const url = URL.parse(address);
  return url !== null && (url.protocol === 'https:' || isLoopback(url));
}

async function withDownload<T>(
  context: Context,
  url: string,
  maxBytes: number,
  read: (path: string) => T | Promise<T>,
): Promise<T> {
  const progress = progressLine(context, `fetching ${fileNameOf(url)}`);
  const expected = { isKnown: false, maxBytes, ifMissing: NOT_PUBLISHED };
  const fetched = await fetchUrl(new URL(url), expected, progress.on).finally(progress.end);
  try {
    return await read(fetched.path);
  } finally {
    fetched.drop();
  }
}

/** Returns the checksum that a download's publisher lists, or undefined if the site names no checksum file. */
export async function publishedChecksum(
  context: Context,
  { url, checksums }: Published,
  lock: LockFile,
): Promise<string | undefined> {
  if (!isTrusted(checksums ?? url)) {
    throw new ControllerError('not_fetched', `cannot trust ${checksums ?? url}, because it is not an https address`, {
      hint: 'use https, or set `sha256` in the site',
    });
  }
  if (checksums === undefined) return undefined;
  const address = mirrored(checksums, lock);
  const text = await withDownload(context, address, MAX_CHECKSUM_FILE_BYTES, (path) => readFileSync(path, 'utf8'));
  const checksum = checksumIn(text, fileNameOf(url));
  if (checksum !== undefined) return checksum;
  throw new ControllerError('not_fetched', `${address} has no SHA-256 or SHA-512 checksum for ${fileNameOf(url)}`, {
    hint: "check the version, and that it is published for the hosts' architecture",
  });
}

/** Downloads a file, verifies it against its `published` checksum, and returns its SHA-256 checksum. */
export const verifiedChecksum = (context: Context, url: string, published: string | undefined): Promise<string> =>
  withDownload(context, url, MAX_ARTIFACT_BYTES, async (path) => {
    const sha256 = await checksumOf(path);
    const actual = published?.length === 128 ? await checksumOf(path, 'sha512') : sha256;
    if (published === undefined || actual === published) return sha256;
    const message = `${url} does not match its published checksum: expected ${published}, got ${actual}`;
    throw new ControllerError('wrong_hash', message, {
      hint: 'the download or a mirror may be damaged. Try again, or use another --mirror',
    });
  });
