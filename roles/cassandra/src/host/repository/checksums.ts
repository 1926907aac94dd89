import { open } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import { diagnostic, ProgramError } from '@rolecall/roles/program';
import { SNAPSHOTS } from '../../paths.ts';
import type { Context } from '../context.ts';
import { isSstable, type SnapshotFile } from './snapshot-files.ts';

/** The id of the last attempted backup, followed by the stamps of its SSTables. */
const VERIFIED = `${SNAPSHOTS}/.verified`;
const BUFFER_BYTES = 1024 * 1024;

async function checksumOf(path: string, buffer: Buffer): Promise<number> {
  await using file = await open(path);
  let checksum = 0;
  for (;;) {
    const { bytesRead } = await file.read(buffer);
    if (bytesRead === 0) return checksum;
    checksum = crc32(buffer.subarray(0, bytesRead), checksum);
  }
}

/**
 * Compares SSTables with the checksums that Cassandra wrote. It skips files that were verified for the backup `previous`,
 * because restic reuses that copy of them.
 */
export async function verifyChecksums(
  { files, settings, warn }: Context,
  all: readonly SnapshotFile[],
  { id, previous }: Readonly<Record<'id' | 'previous', string>>,
): Promise<void> {
  const [verifiedFor, ...stamps] = (await files.read(VERIFIED))?.split('\n') ?? [];
  const verified = new Set(verifiedFor === previous ? stamps : []);
  const sstables = all.filter(isSstable);
  const buffer = Buffer.alloc(BUFFER_BYTES);
  const unchecked: string[] = [];
  for (const { path } of sstables.filter(({ stamp }) => !verified.has(stamp))) {
    const expected = await files.read(path.replace(/Data\.db$/, 'Digest.crc32'));
    if (expected === undefined) unchecked.push(path);
    if (expected === undefined || expected.trim() === `${await checksumOf(path, buffer)}`) continue;
    throw new ProgramError(
      `${path} does not match its checksum, so no restore would accept it. Run nodetool scrub and a repair on ${settings.name}, then start another backup.`,
    );
  }
  if (unchecked.length > 0)
    warn(
      diagnostic(
        'check_skipped',
        `${unchecked.length} of the SSTables have no checksum and were not verified, such as ${unchecked[0]}`,
      ),
    );
  await files.write(VERIFIED, [id, ...sstables.map(({ stamp }) => stamp)].join('\n'));
}
