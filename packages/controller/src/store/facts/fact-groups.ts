import { Details, type Json } from '@rolecall/protocol';
import { type RawBuilder, sql } from 'kysely';
import type { Reader } from '../core/reader.ts';
import { isIn } from '../core/sql.ts';

/**
 * Returns a document with one group of facts or details, for those of the hosts that have reported them. The other
 * groups are not parsed, which matters for queries over all hosts.
 */
export async function factGroupOn(
  reader: Reader,
  hosts: readonly string[],
  group: string,
): Promise<ReadonlyMap<string, Json>> {
  const table = Object.hasOwn(Details.shape, group) ? 'details' : 'facts';
  const rows = await reader.query
    .selectFrom(table)
    .select(['host', narrowedTo(reader, group).as('json')])
    .where(isIn(reader, 'host', hosts))
    .execute();
  const documents = new Map<string, Json>();
  for (const { host, json } of rows) {
    const document = JSON.parse(json) as Readonly<Record<string, Json>>;
    const value = Object.hasOwn(document, group) ? document[group] : undefined;
    if (value != null) documents.set(host, { [group]: value });
    else if (table === 'facts') documents.set(host, {});
  }
  return documents;
}

function narrowedTo({ dialect }: Reader, group: string): RawBuilder<string> {
  // Any other name is not a group, and may not be valid in a JSON path.
  if (!/^\w+$/.test(group)) return sql.lit('{}');
  if (dialect === 'sqlite') return sql`json_object(${group}, document -> ${`$.${group}`})`;
  // PostgreSQL cannot parse the escapes for NUL and lone surrogates, so documents with escapes are returned whole.
  return sql`CASE WHEN strpos(document, ${'\\u'}) > 0 THEN document
    ELSE json_build_object(${group}::text, document::json -> ${group}::text)::text END`;
}
