import { gzipSync } from 'node:zlib';
import type { Unpacking } from '../contract/host.ts';

/** Metadata in an installed artifact's directory. It is written before the directory is moved into place. */
export interface ArtifactRecord {
  readonly sha256: string;
  /** When it was unpacked, as ISO 8601 in UTC. */
  readonly at: string;
  /** Its first `MAX_RECORDED` files and links. */
  readonly entries: readonly string[];
  /** Any further entries, as a `nameList` in gzip and base64. Releases up to 0.2.0 didn't record them. */
  readonly rest?: string;
  /** The result of `layoutOf`. Earlier releases didn't record it. */
  readonly layout?: string;
}

/** Describes the options that determine the names, owners and modes of the unpacked files. */
export function layoutOf(options: Pick<Unpacking, 'format' | 'as' | 'strip' | 'setuid' | 'owner' | 'group'>): string {
  const { format, as, strip, setuid, owner, group } = options;
  const shape =
    format === 'file' ? `file ${as.name}, mode 0${as.mode.toString(8)}` : `strip ${strip}${setuid ? ', setuid' : ''}`;
  return `${shape}, owner ${owner}:${group}`;
}

/** The record's file name in a version's directory. Archives may not contain a file with this name. */
export const ARTIFACT_RECORD = '.rolecall-artifact';
/** Name prefix for temporary entries next to the versions. */
export const ARTIFACT_PREFIX = '.rolecall-';
/** Number of entries that every read verifies. Only plans check the rest. */
export const MAX_RECORDED = 1_000;

/** Formats names for `xargs -0`. The prefix keeps them from being read as options. */
export const nameList = (names: readonly string[]): string => names.map((name) => `./${name}\0`).join('');

/** Returns the record's fields for these entries. Long lists are compressed, because every read parses the record. */
export const recordedEntries = (names: readonly string[]): Pick<ArtifactRecord, 'entries' | 'rest'> => ({
  entries: names.slice(0, MAX_RECORDED),
  ...(names.length < MAX_RECORDED ? {} : { rest: gzipSync(nameList(names.slice(MAX_RECORDED))).toString('base64') }),
});
