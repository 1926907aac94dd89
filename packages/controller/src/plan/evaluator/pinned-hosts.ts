import type { Archive } from '@rolecall/compiler/archive';
import { encodeArchive } from '@rolecall/compiler/encode-archive';
import { hashOf } from '@rolecall/compiler/hash';
import type { Sha256, SiteDocument } from '@rolecall/protocol';

/** Returns the hash that a bundle had before its enrolled hosts were pinned. */
export const codeOf = (archive: Archive): Sha256 => hashOf(encodeArchive({ ...archive, enrolled: undefined }));

/** Adds a bundle's pinned hosts to its site. A host that the site also lists keeps its declaration. */
export function withPinnedHosts(site: SiteDocument, { enrolled }: Archive): SiteDocument {
  if (enrolled === undefined) return site;
  const host = { labels: {}, source: site.enrolled?.[0]?.source ?? site.source };
  return { ...site, hosts: { ...Object.fromEntries(enrolled.map((name) => [name, host])), ...site.hosts } };
}
