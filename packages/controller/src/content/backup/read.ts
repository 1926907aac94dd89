import { createHash } from 'node:crypto';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { CA_KEY } from '../../auth/secrets/shared-keys.ts';
import { BLOCK, paddingOf, readTarHeader } from '../tar/header.ts';
import { ChunkReader } from './chunk-reader.ts';
import { AnyManifest, BackupManifest, MANIFEST, MAX_MANIFEST, type Part } from './manifest.ts';

/** Consumes one part of a backup. The part's checksum is verified only after its content has been fully read. */
export type TakePart = (part: Part, content: AsyncIterable<Uint8Array>) => Promise<void>;

/** Throws unless the expected controller wrote a backup. It is called before the store is opened. */
export type CheckOrigin = (manifest: BackupManifest, caKey: Buffer) => void;

const MAX_KEY_BYTES = 65_536;

/**
 * Reads and verifies an entire backup, passing each part to `take`.
 * @throws ControllerError `damaged` or `other_format`
 */
export async function readBackup(
  name: string,
  source: AsyncIterable<Uint8Array>,
  take: TakePart,
  checkOrigin?: CheckOrigin,
): Promise<BackupManifest> {
  const reader = new ChunkReader(source);
  let caKey: Buffer | undefined;
  const takeKey: TakePart = async (part, content) => {
    caKey = await new ChunkReader(content).exactly(part.size);
    await take(part, ReadableStream.from([caKey]));
  };
  try {
    const manifest = await readManifest(name, reader);
    for (const part of manifest.parts)
      await readPart(name, reader, part, part.path === CA_KEY && part.size < MAX_KEY_BYTES ? takeKey : take);
    if (!(await reader.exactly(2 * BLOCK)).every((byte) => byte === 0))
      throw damaged(name, 'the end-of-archive marker is missing');
    if (!(await reader.isOver())) throw damaged(name, 'it contains data that is not listed in its manifest');
    if (checkOrigin === undefined) return manifest;
    if (caKey === undefined) throw damaged(name, `it does not contain ${CA_KEY}`);
    checkOrigin(manifest, caKey);
    return manifest;
  } catch (error) {
    throw reader.isCut ? damaged(name, 'the file is truncated') : error;
  } finally {
    await reader.close();
  }
}

async function readManifest(name: string, reader: ChunkReader): Promise<BackupManifest> {
  const header = tryParseHeader(await reader.exactly(BLOCK));
  if (header?.name !== MANIFEST || header.size > MAX_MANIFEST) throw notABackupError(name);
  const text = (await reader.exactly(header.size)).toString('utf8');
  await reader.exactly(paddingOf(header.size));
  const content = tryParseJson(text);
  const manifest = BackupManifest.safeParse(content);
  if (manifest.success) return manifest.data;
  const other = AnyManifest.safeParse(content);
  if (!other.success || other.data.schema === 'rolecall/data/1') throw damaged(name, 'its manifest cannot be read');
  const { schema, release } = other.data;
  throw new ControllerError('other_format', `${name} uses format ${schema}, which this release cannot read`, {
    hint: `restore it with release ${release}, which created it`,
  });
}

async function readPart(name: string, reader: ChunkReader, part: Part, take: TakePart): Promise<void> {
  const header = tryParseHeader(await reader.exactly(BLOCK));
  if (header?.name !== part.path || header.size !== part.size)
    throw damaged(name, `the entry for ${part.path} does not match the manifest`);
  const hash = createHash('sha256');
  const content = async function* () {
    for await (const chunk of reader.next(part.size)) {
      hash.update(chunk);
      yield chunk;
    }
  };
  await take(part, content());
  if (hash.digest('hex') !== part.sha256) throw damaged(name, `checksum mismatch for ${part.path}`);
  await reader.exactly(paddingOf(part.size));
}

/** Reads and discards a part, for callers that only want to verify the backup. */
export const discardPart: TakePart = async (_, content) => {
  for await (const _chunk of content);
};

function tryParseHeader(block: Buffer): ReturnType<typeof readTarHeader> {
  try {
    return readTarHeader(block);
  } catch {
    // Not a tar header that we wrote. The caller reports the error.
    return undefined;
  }
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

const notABackupError = (name: string): ControllerError =>
  new ControllerError('other_format', `${name} is not a controller backup`, {
    hint: 'use a file created by controller data backup; to restore a cluster backup, use controller restore',
  });

export const damaged = (name: string, why: string): ControllerError =>
  new ControllerError('damaged', `${name} is damaged: ${why}`, {
    hint: 'copy it again from the original, or create a new backup',
  });
