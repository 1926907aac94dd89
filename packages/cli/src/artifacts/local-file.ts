import { createHash } from 'node:crypto';
import { createReadStream, statSync } from 'node:fs';
import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { MAX_ARTIFACT_BYTES } from '@rolecall/protocol/limits';

/** A local file to upload as an artifact. */
export interface LocalFile {
  readonly path: string;
  /** Byte offset, if the content is part of a larger file. */
  readonly start?: number;
  /** Size in bytes. */
  readonly size: number;
  readonly sha256: Sha256;
}

/**
 * Reads a file to determine its size and checksum.
 * @throws ControllerError `usage`, `too_large`, or `wrong_hash` if the checksum is not `expectedHash`
 */
export async function localFile(path: string, expectedHash: string | undefined): Promise<LocalFile> {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isFile() !== true || stats.size === 0) {
    throw new ControllerError('usage', `${path} is empty or not a file`);
  }
  if (stats.size > MAX_ARTIFACT_BYTES) {
    const message = `${path} is too large (${stats.size} bytes; the limit is ${MAX_ARTIFACT_BYTES})`;
    throw new ControllerError('too_large', message, {
      hint: "host it on a web server and set the artifact's `url`",
    });
  }
  const sha256 = (await checksumOf(path)) as Sha256;
  if (expectedHash === undefined || expectedHash === sha256) return { path, size: stats.size, sha256 };
  throw new ControllerError('wrong_hash', `checksum mismatch for ${path}: expected ${expectedHash}, got ${sha256}`, {
    hint: 'nothing was stored; find out why the file changed',
  });
}

export async function checksumOf(path: string, algorithm = 'sha256'): Promise<string> {
  const hash = createHash(algorithm);
  for await (const chunk of createReadStream(path)) hash.update(chunk as Buffer);
  return hash.digest('hex');
}
