import { REVISION_OF_INLINE_CATALOGS, type Sha256 } from '@rolecall/protocol';
import type { Link } from './link.ts';

/** Returns a catalog's content if it fits in a message, otherwise undefined. */
export type SmallCatalog = (hash: Sha256) => Promise<Uint8Array | undefined>;

/** Number of sent catalogs to remember per connection. It should cover all roles of a host. An agent keeps 64. */
const REMEMBERED = 16;

/**
 * Sends a small catalog inline, once per connection, ahead of the work that refers to it. Otherwise the host opens a
 * separate connection to download it, which dominates the cost with thousands of hosts. Older agents, and agents that
 * no longer have the catalog, still download it.
 */
export async function sendCatalogInline(
  link: Pick<Link, 'revision' | 'given' | 'send'>,
  hash: Sha256,
  contentOf: SmallCatalog,
): Promise<void> {
  if (link.revision < REVISION_OF_INLINE_CATALOGS || link.given.includes(hash)) return;
  const content = await contentOf(hash);
  if (content === undefined) return;
  link.send({ type: 'catalog', content: Buffer.from(content).toString('utf8') });
  link.given = [...link.given, hash].slice(-REMEMBERED);
}
