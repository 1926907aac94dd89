import { archiveError } from './archive-error.ts';
import { type TarHeader, textOf } from './tar-header.ts';

/** Fields that an extension header overrides in the following header. */
export type PaxExtension = Partial<Pick<TarHeader, 'name' | 'target' | 'size'>>;

export const noExtension: PaxExtension = {};

const FIELDS = { path: 'name', linkpath: 'target' } as const;

/** Parses POSIX.1-2001 records: `LENGTH KEY=VALUE\n`, where the length covers the whole record. */
export function paxOf(content: Buffer): PaxExtension {
  let extension: PaxExtension = {};
  for (let at = 0; at < content.length;) {
    const space = content.indexOf(0x20, at);
    const length = space === -1 ? Number.NaN : Number(content.subarray(at, space).toString('latin1'));
    const end = at + length;
    if (!Number.isInteger(length) || end > content.length || end <= space + 1 || content[end - 1] !== 0x0a) {
      throw archiveError('an extended header is corrupt');
    }
    extension = { ...extension, ...recordOf(content.subarray(space + 1, end - 1)) };
    at = end;
  }
  return extension;
}

function recordOf(record: Buffer): PaxExtension {
  const split = record.indexOf(0x3d);
  const key = record.subarray(0, Math.max(split, 0)).toString('latin1');
  const value = record.subarray(split + 1);
  if (key.startsWith('GNU.sparse.')) throw archiveError('sparse files are not supported');
  if (key === 'size') {
    const size = Number(value.toString('latin1'));
    if (!Number.isSafeInteger(size) || size < 0) throw archiveError('an entry has an invalid size');
    return { size };
  }
  if (key !== 'path' && key !== 'linkpath') return {};
  if (value.includes(0)) throw archiveError('a file name contains a null byte');
  return { [FIELDS[key]]: textOf(value) };
}

/** Applies a GNU extension: `L` holds the next entry's name, and `K` its link target. */
export const withLongName = (extension: PaxExtension, type: string, content: Buffer): PaxExtension =>
  type === 'L' ? { ...extension, name: textOf(content) } : { ...extension, target: textOf(content) };
