import type { FileHandle } from 'node:fs/promises';
import { archiveError } from './archive-error.ts';

/** An entry in a zip archive's central directory. */
export interface ZipMember {
  readonly name: string;
  /** The raw bytes of the name. */
  readonly nameBytes: Buffer;
  /** Unix type and permission bits, or 0 if the archive was created on another system. */
  readonly mode: number;
  readonly method: number;
  readonly crc: number;
  readonly packedSize: number;
  readonly size: number;
  /** Offset of the entry's local header. */
  readonly offset: number;
}

export const LOCAL_HEADER = { signature: 0x04034b50, length: 30 } as const;
const CENTRAL = { signature: 0x02014b50, length: 46 } as const;
const END = { signature: 0x06054b50, length: 22 } as const;
/** Maximum length of the trailing archive comment. */
const MAX_COMMENT = 65_535;
/** Enough for the names and attributes of 65,535 entries, the maximum without zip64. */
const MAX_DIRECTORY = 32 * 1024 * 1024;
const ENCRYPTED = 0x1;
const UNIX = 3;

const decoder = new TextDecoder('utf-8', { fatal: true });

/**
 * Reads a zip archive's central directory. Rejects zip64 (over 4 GiB or 65,535 entries), multi-disk and encrypted
 * archives.
 */
export async function directoryOf(file: FileHandle): Promise<readonly ZipMember[]> {
  const { count, size, offset } = await endOf(file);
  if (size > MAX_DIRECTORY) throw archiveError('the central directory is too large');
  const bytes = Buffer.alloc(size);
  const { bytesRead } = await file.read(bytes, 0, size, offset);
  if (bytesRead < size) throw archiveError('the central directory is truncated');
  const members: ZipMember[] = [];
  for (let at = 0; members.length < count;) {
    if (at + CENTRAL.length > size || bytes.readUInt32LE(at) !== CENTRAL.signature)
      throw archiveError('the central directory is corrupt');
    const end =
      at + CENTRAL.length + bytes.readUInt16LE(at + 28) + bytes.readUInt16LE(at + 30) + bytes.readUInt16LE(at + 32);
    if (end > size) throw archiveError('the central directory is corrupt');
    members.push(memberOf(bytes.subarray(at, end)));
    at = end;
  }
  refuseOverlaps(members);
  return members;
}

async function endOf(
  file: FileHandle,
): Promise<{ readonly count: number; readonly size: number; readonly offset: number }> {
  const { size: length } = await file.stat();
  const tail = Buffer.alloc(Math.min(length, END.length + MAX_COMMENT));
  await file.read(tail, 0, tail.length, length - tail.length);
  for (let at = tail.length - END.length; at >= 0; at--) {
    const isEnd =
      tail.readUInt32LE(at) === END.signature && at + END.length + tail.readUInt16LE(at + 20) === tail.length;
    if (!isEnd) continue;
    const [count, size, offset] = [tail.readUInt16LE(at + 10), tail.readUInt32LE(at + 12), tail.readUInt32LE(at + 16)];
    const isPlain = tail.readUInt32LE(at + 4) === 0 && tail.readUInt16LE(at + 8) === count;
    if (!isPlain || count === 0xffff || offset === 0xffffffff)
      throw archiveError('multi-part and zip64 archives are not supported');
    return { count, size, offset };
  }
  throw archiveError('it is not a zip archive');
}

function memberOf(bytes: Buffer): ZipMember {
  const nameBytes = bytes.subarray(CENTRAL.length, CENTRAL.length + bytes.readUInt16LE(28));
  const name = nameOf(nameBytes);
  if ((bytes.readUInt16LE(8) & ENCRYPTED) !== 0) throw archiveError(`${JSON.stringify(name)} is encrypted`);
  const isUnix = bytes.readUInt8(5) === UNIX;
  const member = {
    name,
    nameBytes,
    mode: isUnix ? bytes.readUInt16LE(40) : 0,
    method: bytes.readUInt16LE(10),
    crc: bytes.readUInt32LE(16),
    packedSize: bytes.readUInt32LE(20),
    size: bytes.readUInt32LE(24),
    offset: bytes.readUInt32LE(42),
  };
  if ([member.packedSize, member.size, member.offset].includes(0xffffffff))
    throw archiveError('zip64 archives are not supported');
  return member;
}

function nameOf(bytes: Buffer): string {
  try {
    return decoder.decode(bytes);
  } catch {
    throw archiveError('a file name is not valid UTF-8');
  }
}

/** Rejects overlapping entries, which are the basis of zip bombs. */
function refuseOverlaps(members: readonly ZipMember[]): void {
  const sorted = [...members].sort((a, b) => a.offset - b.offset);
  let end = 0;
  for (const { name, nameBytes, offset, packedSize } of sorted) {
    if (offset < end) throw archiveError(`${JSON.stringify(name)} overlaps another entry`);
    end = offset + LOCAL_HEADER.length + nameBytes.length + packedSize;
  }
}
