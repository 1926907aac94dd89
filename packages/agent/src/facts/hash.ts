import { createHash } from 'node:crypto';
import type { Facts, Json, Sha256 } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';

/** Hashes a fact document without its `usage` metrics. The document is sent hourly, and when this hash changes. */
export function hashFacts(facts: Facts): Sha256 {
  const { usage: _, ...stable } = facts;
  return hashOf(stable);
}

/** Hashes a document, ignoring key order. */
export const hashOf = (document: Json): Sha256 =>
  createHash('sha256').update(canonical(document)).digest('hex') as Sha256;
