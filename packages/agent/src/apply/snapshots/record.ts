import { gunzipSync, gzipSync } from 'node:zlib';
import type { CatalogResource } from '@rolecall/protocol';
import type { Prior, RecordedStep } from '@rolecall/resources';
import { contentHash } from '@rolecall/resources/path-prior';
import type { DeclarationRef } from '../../state/ledger/ledger.ts';

/** A snapshot of a resource before its first write in a run. */
export interface SnapshotRecord {
  /** The declaration at that time. Its parameters contain secret markers, not values. */
  readonly resource: CatalogResource;
  readonly place: DeclarationRef;
  /** True if the resource existed. */
  readonly there: boolean;
  /** True if it belonged to this instance alone. */
  readonly made: boolean;
  /** Null if the kind can't capture its state, and so can't be undone. */
  readonly prior: Prior | null;
  /** Names the part of the previous state that `prior` cannot restore. */
  readonly unsaved?: string | undefined;
  /** The hard links and extended attributes that its files had. */
  readonly extras?: readonly { readonly path: string; readonly what: string }[];
  /**
   * The steps of a package transaction. They are only known after the snapshot was taken, so each transaction adds a
   * further record for the resource, without a `prior`.
   */
  readonly steps?: readonly RecordedStep[];
}

/** Target page size in characters of JSON. A page may exceed it by one record. */
const PAGE_CHARACTERS = 1024 * 1024;

/**
 * Packs records into pages of compressed JSON. Pages are sealed individually, and that overhead exceeds the size of
 * most records.
 */
export function packRecords(records: readonly SnapshotRecord[]): readonly Buffer[] {
  const pages: string[][] = [];
  let remaining = 0;
  for (const text of records.map((record) => JSON.stringify(record))) {
    const page = remaining > 0 ? pages.at(-1) : undefined;
    if (page === undefined) remaining = PAGE_CHARACTERS;
    if (page === undefined) pages.push([text]);
    else page.push(text);
    remaining -= text.length;
  }
  return pages.map((page) => gzipSync(`[${page.join(',')}]`, { level: 1 }));
}

/** A record holds at most a few 8 MiB files in base64. */
const MAX_BYTES = 256 * 1024 * 1024;

/** Unpacks a page. Older agents wrote one record per page, without an array. */
export function unpackRecords(bytes: Uint8Array): readonly SnapshotRecord[] {
  const page: SnapshotRecord | readonly SnapshotRecord[] = JSON.parse(
    gunzipSync(bytes, { maxOutputLength: MAX_BYTES }).toString('utf8'),
  );
  return Array.isArray(page) ? page : [page as SnapshotRecord];
}

/** Returns the record with file contents replaced by their sizes and hashes. */
export function withoutContents(record: SnapshotRecord): SnapshotRecord {
  const paths = record.prior?.paths;
  if (paths === undefined) return record;
  const bare = Object.entries(paths).map(([path, snapshot]) => {
    if (snapshot?.type !== 'file' || !snapshot.content.kept) return [path, snapshot];
    const bytes = Buffer.from(snapshot.content.base64, 'base64');
    return [
      path,
      { ...snapshot, content: { kept: false, bytes: bytes.length, sha256: contentHash(snapshot.content) } },
    ];
  });
  return { ...record, prior: { ...record.prior, paths: Object.fromEntries(bare) } };
}
