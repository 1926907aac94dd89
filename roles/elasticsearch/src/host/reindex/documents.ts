// Copies documents between indexes. It uses only the scroll and bulk APIs, because not every build has _reindex.
import { ProgramError } from '@rolecall/roles/program';
import { escapeName } from '../api/client.ts';
import { field, flag, integer } from '../api/decode.ts';
import { orUnknown } from '../api/errors.ts';
import type { Session } from '../session.ts';
import { type RawJson, stringify } from './raw-json.ts';
import { request } from './request.ts';

export interface IndexPair {
  readonly original: string;
  readonly copy: string;
}

const NEWLINE = Buffer.from('\n');

/** Yields each page of hits. Throws unless it saw them all. */
async function* scroll(session: Session, index: string, search: object): AsyncGenerator<readonly RawJson[]> {
  const query = 'scroll=10m&size=1000&sort=_doc&allow_partial_search_results=false';
  let page = await request(session, 'POST', `/${escapeName(index)}/_search?${query}`, search);
  const total = page.member('hits').member('total').decode(field('value', integer));
  let seen = 0;
  while (seen <= total) {
    const hits = page.member('hits').member('hits').items;
    if (hits.length === 0) break;
    yield hits;
    seen += hits.length;
    if (seen % 100_000 === 0) session.print(`${seen} of ${total} documents`);
    page = await request(session, 'POST', '/_search/scroll', { scroll_id: page.member('_scroll_id'), scroll: '10m' });
  }
  await orUnknown(request(session, 'DELETE', '/_search/scroll', { scroll_id: page.members.get('_scroll_id') }));
  if (seen !== total) throw new ProgramError(`${index} returned ${seen} of its ${total} documents`);
}

async function bulk(session: Session, index: string, lines: readonly (string | Buffer)[]): Promise<void> {
  const path = `/${escapeName(index)}/_bulk?pipeline=_none&filter_path=errors,items.*.error`;
  const reply = await request(
    session,
    'POST',
    path,
    Buffer.concat(lines.flatMap((line) => [Buffer.from(line), NEWLINE])),
  );
  if (reply.decode(field('errors', flag)))
    throw new ProgramError(`${index} rejected a document: ${reply.toString().slice(0, 1000)}`);
}

const addressOf = (hit: RawJson) => ({ _id: hit.member('_id'), routing: hit.members.get('_routing') });

/** The bulk API needs each document on one line. JSON only has line breaks where a space means the same. */
const onOneLine = ({ bytes }: RawJson): Buffer =>
  Buffer.from(bytes.toString('latin1').replace(/[\r\n]/g, ' '), 'latin1');

/** Keeps each document's version, for clients that use external versions. */
export async function copyDocuments(session: Session, { original, copy }: IndexPair, query: object): Promise<void> {
  for await (const hits of scroll(session, original, { version: true, query })) {
    const lines = hits.flatMap((hit) => [
      stringify({ index: { ...addressOf(hit), version_type: 'external_gte', version: hit.member('_version') } }),
      onOneLine(hit.member('_source')),
    ]);
    await bulk(session, copy, lines);
  }
}

/** Deletes the copied documents that the original no longer has. Compares page by page, to limit memory use. */
export async function deleteExtraDocuments(session: Session, { original, copy }: IndexPair): Promise<void> {
  const deletionOf = (hit: RawJson): string => stringify({ delete: addressOf(hit) });
  for await (const copied of scroll(session, copy, { _source: false })) {
    const deletions = new Set(copied.map(deletionOf));
    const query = { ids: { values: copied.map((hit) => hit.member('_id')) } };
    for await (const remaining of scroll(session, original, { _source: false, query }))
      for (const hit of remaining) deletions.delete(deletionOf(hit));
    if (deletions.size > 0) await bulk(session, copy, [...deletions]);
  }
}

export async function countDocuments(session: Session, index: string): Promise<number> {
  const ask = async (method: 'GET' | 'POST', endpoint: string): Promise<RawJson> => {
    const reply = await request(session, method, `/${escapeName(index)}/${endpoint}`);
    if (reply.decode(field('_shards.failed', integer)) === 0) return reply;
    throw new ProgramError(`cannot read all shards of ${index}: ${reply.toString().slice(0, 1000)}`);
  };
  // A shard that is not refreshed hides its latest writes from the count, and from the copy.
  await ask('POST', '_refresh');
  return (await ask('GET', '_count')).decode(field('count', integer));
}
