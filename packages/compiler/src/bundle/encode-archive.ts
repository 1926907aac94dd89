import type { Archive } from './archive.ts';

/** Serialises an archive deterministically. It has its own module so that bundling does not load any schemas. */
export function encodeArchive(archive: Archive): Uint8Array {
  const files = Object.fromEntries(Object.entries(archive.files).sort(([a], [b]) => (a < b ? -1 : 1)));
  const { schema, entry, map, site, keeps, enrolled } = archive;
  return Buffer.from(JSON.stringify({ schema, entry, files, map, site, keeps, enrolled }));
}
